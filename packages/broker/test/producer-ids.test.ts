import { failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import { producerIdsPerBlock } from "@sordini/metadata";
import { describe, expect, test, vi } from "vitest";
import { ProducerIds } from "../src/produce/producer-ids.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const blockSize = 1_000;

/** A fake controller that allocates blocks of ids while it is available. */
class Blocks {
  nextId = 0;
  requestCount = 0;
  isAvailable = true;

  readonly ids = new ProducerIds({
    allocate: async () => {
      this.requestCount += 1;
      if (!this.isAvailable) return failure("REQUEST_TIMED_OUT", "no active controller");
      const firstProducerId = this.nextId;
      this.nextId += blockSize;
      return { kind: "allocateProducerIds", firstProducerId, count: blockSize };
    },
    nextProducerId: () => this.nextId,
  });

  async take(count: number): Promise<number[]> {
    const result = await Promise.all(Array.from({ length: count }, () => this.ids.init(null)));
    return result.map((result) => (isFailure<ProducerIdentity>(result) ? -1 : result.producerId));
  }
}

describe("producer ids", () => {
  test("are unique across blocks", async () => {
    const blocks = new Blocks();
    const ids = await blocks.take(3 * blockSize);
    expect(new Set(ids).size).toBe(3 * blockSize);
    expect(Math.min(...ids)).toBe(0);
  });

  test("skip 0 for transactional producers, as some clients send it as a placeholder", async () => {
    const { ids } = new Blocks();
    expect(await vi.waitUntil(() => ids.tryTake()?.toString())).toBe("1");
  });

  test("are available during a controller outage, because blocks are prefetched", async () => {
    const blocks = new Blocks();
    await blocks.take(blockSize - producerIdsPerBlock / 2 + 1);
    expect(blocks.requestCount).toBe(2);
    blocks.isAvailable = false;
    expect(await blocks.take(blockSize)).not.toContain(-1);
  });

  test("fail with a retriable error until a block can be allocated", async () => {
    const blocks = new Blocks();
    blocks.isAvailable = false;
    expect(await blocks.ids.init(null)).toMatchObject({ error: "COORDINATOR_LOAD_IN_PROGRESS" });
    blocks.isAvailable = true;
    expect(await blocks.ids.init(null)).toEqual({ producerId: 0, producerEpoch: 0 });
  });

  test.each([
    { known: "a known producer gets its next epoch", id: 7, epoch: 3, result: [7, 4] },
    {
      known: "a producer whose epochs are exhausted gets a new id",
      id: 7,
      epoch: 0x7fff,
      result: [0, 0],
    },
    {
      known: "a producer from another cluster gets a new id",
      id: blockSize,
      epoch: 0,
      result: [0, 0],
    },
    {
      known: "a producer with an invalid identity gets a new id",
      id: -1,
      epoch: -1,
      result: [0, 0],
    },
  ])("$known", async ({ id, epoch, result }) => {
    const blocks = new Blocks();
    blocks.ids.prepare();
    const identity = await blocks.ids.init({ producerId: id, producerEpoch: epoch });
    expect(identity).toEqual({ producerId: result[0], producerEpoch: result[1] });
  });
});

test("producer ids are unique across brokers and restarts", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const ids: number[] = [];
  const take = async (broker: number): Promise<void> => {
    let result: object | undefined;
    void cluster
      .broker(broker)
      .api.initProducer({ known: null }, callFrom("test"))
      .then((response) => (result = response));
    await cluster.time.until(() => result !== undefined);
    ids.push((result as ProducerIdentity).producerId);
  };
  for (const broker of [1, 2, 1]) await take(broker);
  cluster.losePower(1);
  await cluster.startBroker(1);
  await take(1);
  expect(new Set(ids).size).toBe(4);
  expect(Math.max(...ids)).toBeLessThan(cluster.controller.image.nextProducerId);
});
