import type { OffsetToCommit, Transaction } from "@sordini/client";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, type Order, orders, ordersPartition, withCluster } from "./fixture.ts";

const refusal = "would skip the input of an aborted transaction";

/** A consumer and a producer, with transactions that the test commits or aborts. */
async function startCopier(fixture: GroupFixture) {
  await fixture.create("copies");
  const sdk = createSdk(fixture.small.cluster, fixture.small.cluster.newClient());
  const consumer = sdk.consumer({ group: "billing", autoCommitMs: false });
  const producer = sdk.producer({ transactionalId: "copier" });
  const begin = async (): Promise<Transaction> => {
    const tx = await producer.transaction();
    await tx.send("copies", { value: "copy" });
    return tx;
  };
  return {
    consumer,
    producer,
    begin,
    abort: async () => (await begin()).abort(),
    /** Commits a transaction, with one call of `sendOffsets` for each record. */
    async commit(...inputs: readonly Order[]): Promise<void> {
      await using tx = await begin();
      for (const input of inputs) await tx.sendOffsets(consumer, [after(input)]);
      await tx.commit();
    },
  };
}

/** A loop over `orders` whose steps the test takes one at a time. */
async function startLoop(fixture: GroupFixture) {
  const copier = await startCopier(fixture);
  const records = copier.consumer.subscribe(orders);
  return {
    ...copier,
    /** Sends a record to the next partition in turn, and lets the loop move on to it. */
    async next(): Promise<Order> {
      await fixture.send(1);
      return (await records.next()).value as Order;
    },
    /** Lets the loop move on to a record that was sent before. */
    again: async () => (await records.next()).value as Order,
  };
}

/** A loop over batches that has received one with three records. */
async function startBatchLoop(fixture: GroupFixture) {
  const copier = await startCopier(fixture);
  await fixture.send(3);
  const { value } = await copier.consumer.batches(orders).next();
  return { ...copier, batch: value as Iterable<Order> };
}

function after({ topic, partition, offset }: Order): OffsetToCommit {
  return { topic, partition, offset: offset + 1 };
}

test(
  "offsets are refused until the loop seeks back to an aborted record",
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    await loop.commit(await loop.next());
    await loop.next();
    await loop.abort();
    await loop.commit(); // A transaction without offsets does not repeat the record.
    const later = await loop.next();
    await expect(loop.commit(later)).rejects.toThrow(refusal);
    await expect(loop.commit(later)).rejects.toThrow(/partition: 0, to: 1 }\).* skip .* to 2 /);
    expect(await fixture.committed()).toEqual([1]);
    await loop.consumer.seek({ ...ordersPartition(0), to: 1 });
    await loop.commit(await loop.again());
    await loop.commit(await loop.again());
    expect(await fixture.committed()).toEqual([3]);
  }),
);

test(
  "a loop may retry in place, or skip a record with a seek or a commit",
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    const retried = await loop.next();
    await loop.abort();
    await loop.abort();
    await loop.commit(retried);
    await loop.next();
    await loop.abort();
    await loop.consumer.seek({ ...ordersPartition(0), to: 2 });
    await loop.commit(await loop.next());
    await loop.next();
    const tx = await loop.begin();
    await loop.consumer.seek({ ...ordersPartition(0), to: 4 });
    await tx.abort();
    await loop.commit(await loop.next());
    const poison = await loop.next();
    await loop.abort();
    await loop.consumer.commit([after(poison)]);
    await loop.commit(await loop.next());
    expect(await fixture.committed()).toEqual([7]);
  }),
);

test(
  "a commit in another partition does not hide an aborted record",
  withCluster(2, async (fixture) => {
    const loop = await startLoop(fixture);
    const aborted = await loop.next();
    await loop.abort();
    await loop.commit(await loop.next());
    await expect(loop.commit(await loop.next())).rejects.toThrow(refusal);
    await expect(loop.commit(aborted, await loop.next())).rejects.toThrow(refusal);
    expect(await fixture.committed()).toEqual([null, 1]);
  }),
);

test(
  "a transaction over several partitions needs a seek in each of them",
  withCluster(2, async (fixture) => {
    const loop = await startLoop(fixture);
    await loop.next();
    const tx = await loop.begin();
    await loop.next();
    await tx.abort();
    await loop.consumer.seek({ ...ordersPartition(1), to: 1 });
    await expect(loop.commit(await loop.next())).rejects.toThrow(refusal);
  }),
);

test(
  "a record that the loop has filtered out needs no seek",
  withCluster(2, async (fixture) => {
    const loop = await startLoop(fixture);
    await loop.next();
    await loop.next();
    await loop.abort();
    await loop.consumer.seek({ ...ordersPartition(1), to: 0 });
    await loop.commit(await loop.again());
    await loop.commit(await loop.next());
    // A loop may also begin its transaction before it finds that a record needs no output.
    await loop.next();
    await (await loop.producer.transaction())[Symbol.asyncDispose]();
    await loop.commit(await loop.next());
    await loop.commit(await loop.next());
    expect(await fixture.committed()).toEqual([3, 3]);
  }),
);

test(
  "an explicit abort counts even before the first write",
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    await loop.next();
    await (await loop.producer.transaction()).abort();
    await expect(loop.commit(await loop.next())).rejects.toThrow(refusal);
  }),
);

test(
  "a writer may retry its records while the loop collects the next ones",
  withCluster(2, async (fixture) => {
    const loop = await startLoop(fixture);
    const first = await loop.next();
    const tx = await loop.begin();
    await loop.next();
    await tx.abort();
    const collected = [await loop.next(), await loop.next()];
    await loop.commit(first);
    await loop.commit(...collected);
    expect(await fixture.committed()).toEqual([2, 2]);
  }),
);

test(
  "a loop over a batch may not move on to the next record after an abort",
  withCluster(1, async (fixture) => {
    const loop = await startBatchLoop(fixture);
    let last: Order | undefined;
    for (const record of loop.batch) {
      if (record.offset === 0) await loop.commit(record);
      else if (record.offset === 1) await loop.abort();
      else last = record;
    }
    await expect(loop.commit(last!)).rejects.toThrow(/to: 1 }\).* skip .* to 2 /);
    expect(await fixture.committed()).toEqual([1]);
  }),
);

test(
  "a loop over a batch may retry a record, or the whole batch",
  withCluster(1, async (fixture) => {
    const loop = await startBatchLoop(fixture);
    for (const record of loop.batch) {
      await loop.abort();
      if (record.offset === 1) break;
      await loop.commit(record);
    }
    await loop.commit(...loop.batch);
    expect(await fixture.committed()).toEqual([3]);
  }),
);

test(
  "offsets that name the loop's group by its id are checked too",
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    await loop.next();
    await loop.abort();
    const offsets = [after(await loop.next())];
    await using tx = await loop.begin();
    await tx.sendOffsets("other", offsets);
    await expect(tx.sendOffsets("billing", offsets)).rejects.toThrow(refusal);
  }),
);

test(
  "a loop with automatic commits moves on after it has aborted a record's output on purpose",
  withCluster(1, async (fixture) => {
    await fixture.create("copies");
    await fixture.send(3);
    const producer = fixture.sdk.producer({ transactionalId: "copier" });
    const consumer = fixture.sdk.consumer({
      group: "billing",
      autoCommitMs: 1_000,
      stopAtEnd: true,
    });
    for await (const { offset } of consumer.subscribe(orders)) {
      const tx = await producer.transaction();
      await tx.send("copies", { value: "copy" });
      await (offset === 1 ? tx.abort() : tx.commit());
    }
    expect(await fixture.committed()).toEqual([3]);
  }),
);
