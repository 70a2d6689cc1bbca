import type { Consumer, RunOptions } from "@sordini/client";
import { describe, expect, test } from "vitest";
import { type GroupFixture, type Order, orders, withCluster } from "./fixture.ts";

const urgent = { ...orders, name: "urgent" } as const;
const topics = [orders, urgent];
const partitions = 24;
const perPartition = 120;
/** The buffer holds a twelfth of the backlog, and fewer large batches than there are partitions. */
const fetchBytes = 24_000;

type Read = (consumer: Consumer, handle: (record: Order) => Promise<void>) => Promise<void>;

const run =
  (options: RunOptions & { transactionalId?: string }): Read =>
  (consumer, handle) =>
    consumer.run(topics, handle, options);

const readers: Record<string, Read> = {
  "run with one slot": run({}),
  "run with many slots": run({ concurrency: 50 }),
  "run by key": run({ concurrency: 4, orderBy: "key" }),
  "run with transactions": run({ concurrency: 4, transactionalId: "billing-1" }),
  "a loop over records": async (consumer, handle) => {
    for await (const record of consumer.subscribe(topics)) await handle(record);
  },
  "a loop over batches": async (consumer, handle) => {
    for await (const batch of consumer.batches(topics)) await Promise.all([...batch].map(handle));
  },
};

const shapes = [
  { name: "small batches", batchBytes: 1_500, compression: "none" },
  { name: "large batches", batchBytes: 8_000, compression: "none" },
  { name: "highly compressed batches", batchBytes: 8_000, compression: "lz4" },
] as const;

async function sendBacklog(fixture: GroupFixture, shape: (typeof shapes)[number]): Promise<void> {
  const { batchBytes, compression } = shape;
  await using producer = fixture.sdk.producer({ batchBytes, compression });
  const records = Array.from({ length: partitions * perPartition }, (_, n) => {
    return { key: "hot", value: "x".repeat(100), partition: n % partitions };
  });
  await producer.sendMany(orders, records);
}

describe.each(shapes)("a backlog of $name", (shape) => {
  test.each(Object.entries(readers))("starves nothing in %s", (_, read) =>
    withCluster(partitions, async (fixture) => {
      await fixture.create(urgent.name);
      await sendBacklog(fixture, shape);
      const { consumer, process } = fixture.service({ autoCommitMs: 1_000, fetchBytes });
      const offsets = Array.from({ length: partitions }, (): number[] => []);
      let hasUrgent = false;
      const ended = read(consumer, async ({ topic, partition, offset }) => {
        if (topic === urgent.name) hasUrgent = true;
        else offsets[partition]?.push(offset);
        if (!hasUrgent) await process.sleep(200);
      });
      await fixture.until(() => offsets.every(({ length }) => length > 0));
      await fixture.sdk.producer().send(urgent, { key: null, value: "now" });
      expect(await fixture.until(() => hasUrgent)).toBeLessThan(2_000);

      await fixture.until(() => offsets.every(({ length }) => length >= perPartition));
      for (const each of offsets) expect(each).toEqual([...Array(perPartition).keys()]);
      await consumer.close();
      await ended;
    })(),
  );
});

test(
  "paused partitions that fill the memory do not stop the others",
  withCluster(partitions, async (fixture) => {
    await sendBacklog(fixture, shapes[1]);
    const { consumer } = fixture.service({ fetchBytes: 10_000 });
    const ran = consumer.run(orders, (record) => {
      fixture.seen.push(record.value);
      consumer.pause([record]);
    });
    await fixture.until(() => fixture.seen.length === partitions);
    await consumer.close();
    await ran;
  }),
);

test.each([1, 8])("a queue worker with %i slots serves every partition", (concurrency) =>
  withCluster(9, async (fixture) => {
    // Partition 8 shares its leader with a backlog, and the leader of partition 0 is idle.
    const backlog = [1, 2, 4, 5, 7];
    const producer = fixture.sdk.producer({ batchBytes: 1_000 });
    const jobsFor = (partition: number, length: number) =>
      Array.from({ length }, () => ({ key: null, value: "job", partition }));
    for (const partition of backlog) await producer.sendMany(orders, jobsFor(partition, 300));
    const served = new Set<number>();
    const queue = fixture.sdk.queue(orders, { group: "workers" });
    const handle = async ({ partition }: Order): Promise<void> => {
      served.add(partition);
      await fixture.process.sleep(200);
    };
    const ran = queue.run(handle, { concurrency });
    expect(await fixture.until(() => served.size === 5)).toBeLessThan(5_000);
    await producer.sendMany(orders, [...jobsFor(0, 1), ...jobsFor(8, 1)]);
    expect(await fixture.until(() => served.size === 7)).toBeLessThan(3_000);
    await queue.close();
    await ran;
  })(),
);

test(
  "records of all partitions run at once without a whole batch of each in memory",
  withCluster(partitions, async (fixture) => {
    await sendBacklog(fixture, shapes[2]);
    const { consumer, process } = fixture.service({ fetchBytes });
    const buffers = new Set<ArrayBufferLike>();
    const handle = async ({ rawValue, value }: Order): Promise<void> => {
      buffers.add((rawValue as Uint8Array).buffer);
      fixture.seen.push(value);
      await process.sleep(10_000);
    };
    const ran = consumer.run(orders, handle, { concurrency: partitions });
    await fixture.until(() => fixture.seen.length === partitions);
    const heldBytes = [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0);
    expect(heldBytes).toBeLessThan(3 * fetchBytes);
    await consumer.close();
    await ran;
  }),
);
