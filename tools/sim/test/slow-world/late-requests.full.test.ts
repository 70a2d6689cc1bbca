import { SordiniError, TransactionOutcomeUnknownError } from "@sordini/client";
import { describe, expect, inject, test } from "vitest";
import { type Order, orders } from "../sdk-groups/fixture.ts";
import { partitionCount, SlowWorld } from "./world.ts";

// Requests arrive after their retries, and brokers are killed. Calls may fail here, but whatever
// the SDK reports as done must be true.

const lateMsMax = 80_000;
const seeds = Array.from({ length: 2 * inject("runsFactor") }, (_, run) => inject("seed") + run);

describe.each(seeds)("seed %i", (seed) => {
  test.each([
    ["shared producers store acknowledged records once and in order", shareProducers],
    ["members commit no record that a handler has not finished", loseAndRegainPartitions],
    ["transactions end as they were reported", transact],
  ])("%s", (_, program) => {
    const options = { seed, lateRequests: true, looksLikeKafka3: seed % 2 === 1 };
    return SlowWorld.run(options, async (world) => {
      await Promise.all([killBrokers(world), program(world)]);
    });
  });
});

async function killBrokers({ small: { cluster }, chance, process }: SlowWorld): Promise<void> {
  for (let count = 0; count < 3; count++) {
    await process.sleep(chance.within(5_000, 30_000));
    const node = cluster.node(chance.pick(cluster.brokerIds.slice(1)));
    cluster.kill(node);
    await process.sleep(chance.within(500, 9_000));
    node.start();
  }
}

/** Producers expire records, close early, and push each other out of the client's pool. */
async function shareProducers(world: SlowWorld): Promise<void> {
  const { chance } = world;
  const { client, process } = world.newHost();
  await world.create("other");
  const options = { deliveryTimeoutMs: chance.pick([15_000, 60_000]), batchBytes: 256 };
  const acknowledged = new Set<number>();
  const pending: Promise<unknown>[] = [];
  for (let n = 0; n < 100; n++) {
    const producer = client.producer(options);
    const sent = producer.send(orders, { key: "a".repeat(80), value: `${n}` });
    const calls = [
      sent.then(() => acknowledged.add(n)),
      client.producer({ batchBytes: 1_000 + n }).send("other", { value: "1" }),
      ...(chance.isHit(0.2) ? [producer.close({ timeoutMs: chance.pick([0, 500]) })] : []),
    ];
    pending.push(Promise.allSettled(calls));
    if (chance.isHit(0.6)) await process.sleep(chance.within(0, 3_000));
  }
  await Promise.all(pending);
  await world.process.sleep(lateMsMax);
  const stored = await world.read(orders.name);
  expect(acknowledged.size).toBeGreaterThan(0);
  expect(new Set(stored).size).toBe(stored.length);
  const inOrder = [...acknowledged].toSorted((a, b) => a - b);
  expect(stored.filter((n) => acknowledged.has(n))).toEqual(inOrder);
}

/** Handlers block beyond the session, and give up silently if their partition is gone. */
async function loseAndRegainPartitions(world: SlowWorld): Promise<void> {
  const { chance } = world;
  const { client, process } = world.newHost();
  const perPartition = 15;
  await world.send(perPartition * partitionCount, (n) => `key-${n % 7}`);
  const finished = new Set<number>();
  let blocksLeft = 3;
  const run = async (): Promise<void> => {
    const consumer = client.consumer({ group: "billing", from: "earliest" });
    const handle = async ({ partition, value }: Order): Promise<void> => {
      if (chance.isHit(0.15) && !process.isPaused && blocksLeft-- > 0) {
        process.pause();
        await world.process.sleep(60_000);
        process.resume();
      }
      await process.sleep(chance.within(0, 3_000));
      const isOwned = consumer.assignment.some((each) => each.partition === partition);
      if (isOwned) finished.add(Number(value));
    };
    await consumer.run(orders, handle, { orderBy: "key", concurrency: 4 }).catch((error) => {
      // Only a start has a deadline.
      if (finished.size > 0 || !(error instanceof SordiniError && error.retriable)) throw error;
      return run();
    });
  };
  const isDone = async () => (await world.committed()).every((offset) => offset === perPartition);
  await world.waitFor(isDone, [run()]);
  expect(finished.size).toBe(perPartition * partitionCount);
}

async function transact(world: SlowWorld): Promise<void> {
  const { client, process } = world.newHost();
  const newProducer = () => client.producer({ transactionalId: "transfers" });
  let producer = newProducer();
  /** For each transaction, the numbers of its records that may be visible. */
  const allowed: number[][] = [];
  for (let n = 0; n < 15; n++) {
    try {
      await using tx = await producer.transaction();
      for (const partition of [0, 1]) await tx.send(orders, { partition, value: `${n}` });
      await process.sleep(world.chance.within(0, 3_000));
      const commits = world.chance.isHit(0.7);
      await (commits ? tx.commit() : tx.abort());
      allowed[n] = [commits ? 2 : 0];
    } catch (error) {
      if (!(error instanceof SordiniError)) throw error;
      allowed[n] = error instanceof TransactionOutcomeUnknownError ? [0, 2] : [0];
      if (error.code === "PRODUCER_FENCED") producer = newProducer();
    }
  }
  await world.process.sleep(lateMsMax);
  const stored = await world.read(orders.name);
  expect(stored).not.toEqual([]);
  for (const [n, counts] of allowed.entries()) {
    expect(counts).toContain(stored.filter((each) => each === n).length);
  }
}
