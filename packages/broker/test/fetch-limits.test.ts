import { describe, expect, test } from "vitest";
import type { FetchRequest, FetchResponse } from "../src/api.ts";
import { fetchOnce } from "../src/requests/fetch-once.ts";
import { batchOf, callerAt, valuesOf } from "./client.ts";
import { TestCluster } from "./cluster.ts";

// The expectations are the whole batches that Apache Kafka returns for the same requests.

const small = "s".repeat(100);
const large = "l".repeat(1000);
const smallBytes = batchOf([small]).length;
const largeBytes = batchOf([large]).length;

/** One broker with a partition for each list of values, and a batch for each value. */
async function start(values: readonly (readonly string[])[], { isOnDisk = false } = {}) {
  const cluster = await TestCluster.start([1]);
  const topic = await cluster.topic("flights", { partitions: values.length });
  const produce = (partition: number, value: string) =>
    cluster.at(1).produce({ ...topic, partition }, [value]);
  for (const [partition, each] of values.entries()) {
    for (const value of each) await produce(partition, value);
  }
  if (isOnDisk) {
    await cluster.shutdown(1);
    await cluster.startBroker(1);
    await cluster.time.advance(100);
  }
  const poll = (partitionBytesMax: number, request: Partial<FetchRequest> = {}) => {
    const partitions = values.map((_, partition) => ({
      ...topic,
      partition,
      leaderEpoch: -1,
      offset: 0,
      bytesMax: partitionBytesMax,
    }));
    const defaults = { minBytes: 1, maxWaitMs: 5000, bytesMax: 1 << 30 };
    const caller = callerAt("test");
    const handle = fetchOnce(cluster.broker(1).api, {
      caller,
      isolation: "readCommitted",
      partitions,
      ...defaults,
      ...request,
    });
    const polled: { counts?: number[] } = {};
    void handle.response.then((response) => (polled.counts = batchCounts(response)));
    return polled;
  };
  const fetch = async (partitionBytesMax: number, request: Partial<FetchRequest> = {}) => {
    const polled = poll(partitionBytesMax, request);
    await cluster.time.advance(100);
    return polled.counts;
  };
  return { cluster, produce, poll, fetch };
}

function batchCounts(response: FetchResponse): number[] {
  return response.map((each) => ("error" in each ? -1 : each.recordSets.flatMap(valuesOf).length));
}

describe.each([{ isOnDisk: false }, { isOnDisk: true }])("size limits %o", (options) => {
  const three = [small, small, small];

  test("a partition returns the whole batches that fit its limit", async () => {
    const { fetch } = await start([three, three], options);
    expect(await fetch(3 * smallBytes - 1)).toEqual([2, 2]);
    expect(await fetch(3 * smallBytes)).toEqual([3, 3]);
  });

  test("partitions share the response's limit in the order of the request", async () => {
    const { fetch } = await start([three, three, three], options);
    expect(await fetch(1 << 20, { bytesMax: 5 * smallBytes + 1 })).toEqual([3, 2, 0]);
  });

  test("only the first batch of the response may exceed a limit", async () => {
    const { fetch } = await start([[], [large, small], [large], [small]], options);
    expect(await fetch(smallBytes)).toEqual([0, 1, 0, 1]);
    expect(await fetch(0)).toEqual([0, 1, 0, 0]);
    expect(await fetch(1 << 20, { bytesMax: 0 })).toEqual([0, 1, 0, 0]);
  });

  test("a partition whose first batch does not fit leaves the space to the next", async () => {
    const { fetch } = await start([[small], [large], [small]], options);
    expect(await fetch(1 << 20, { bytesMax: largeBytes })).toEqual([1, 0, 1]);
  });

  test("a full partition counts towards minBytes with its whole limit", async () => {
    const { fetch } = await start([three], options);
    const limitBytes = 2 * smallBytes + 10;
    expect(await fetch(limitBytes, { minBytes: limitBytes })).toEqual([2]);
    expect(await fetch(limitBytes, { minBytes: limitBytes + 1 })).toBeUndefined();
  });

  test("a partition may return more than one disk read holds", async () => {
    const { fetch } = await start([Array.from({ length: 5 }, () => "x".repeat(600_000))], options);
    expect(await fetch(2_500_000)).toEqual([4]);
  });
});

test("a fetch does not wait when the next batch exceeds the response's limit", async () => {
  const { cluster, produce, poll } = await start([[small], []]);
  const polled = poll(1 << 20, { minBytes: largeBytes, bytesMax: largeBytes });
  await produce(1, large);
  await cluster.time.settle();
  expect(polled.counts).toEqual([1, 0]);
});

// Reading many small segments from a slow disk would make the client time out repeatedly.
test("a fetch whose wait has ended does not start another disk read of a partition", async () => {
  const values = Array.from({ length: 5 }, () => "x".repeat(600_000));
  const { fetch } = await start([values], { isOnDisk: true });
  expect(await fetch(2_500_000, { maxWaitMs: 0 })).toEqual([1]);
});

test("a fetch with minBytes 0 does not wait", async () => {
  const { fetch } = await start([[]]);
  expect(await fetch(1000, { minBytes: 0 })).toEqual([0]);
});

test("after a wait the order of the partitions decides, not the order of arrival", async () => {
  const { cluster, produce, poll } = await start([[], [small]]);
  const polled = poll(1 << 20, { minBytes: 2 * smallBytes, bytesMax: largeBytes });
  await cluster.time.advance(100);
  expect(polled.counts).toBeUndefined();
  await produce(0, large);
  await cluster.time.settle();
  expect(polled.counts).toEqual([1, 0]);
});
