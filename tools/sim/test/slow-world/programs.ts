import {
  type Consumer,
  TimeoutError,
  TransactionAbortedError,
  TransactionOutcomeUnknownError,
} from "@sordini/client";
import { expect } from "vitest";
import { type Order, orders } from "../sdk-groups/fixture.ts";
import { counts, start } from "../streams/instance-fixture.ts";
import { partitionCount, type SlowWorld } from "./world.ts";

const total = 30;
const all = Array.from({ length: total }, (_, n) => n);
const workMs = 1_000;
const invoices = { ...orders, name: "invoices" };
const member = { group: "billing", from: "earliest" } as const;
const sorted = (values: Iterable<number>) => [...values].toSorted((a, b) => a - b);

type Handle = (order: Order) => Promise<void>;

/** The ordinary uses of the SDK, with default options. Each one checks its own results. */
export const programs: Record<string, (world: SlowWorld) => Promise<void>> = {
  "a producer stores each record once and in order": produce,
  "a reader gets each record once and in order": read,
  "handlers get each record": (world) =>
    consume(world, (consumer, handle) => consumer.run(orders, handle)),
  "loops get each record": (world) =>
    consume(world, async (consumer, handle) => {
      for await (const order of consumer.subscribe(orders)) await handle(order);
    }),
  "transactions are stored once": transact,
  "an exactly-once run writes each result once": copy,
  "workers run each job": work,
  "a Streams app counts exactly": count,
  "admin calls succeed": administer,
};

async function produce(world: SlowWorld): Promise<void> {
  const { client, process } = world.newHost();
  const sends = all.map(async (n) => {
    await process.sleep(n * workMs);
    await client.producer().send(orders, { key: "a", value: `${n}` });
  });
  await Promise.all(sends);
  expect(await world.read(orders.name)).toEqual(all);
  await client.close();
}

async function read(world: SlowWorld): Promise<void> {
  const { client } = world.newHost();
  const seen: number[] = [];
  const sending = trickle(world);
  for await (const { value } of client.consumer({ from: "earliest" }).subscribe(orders)) {
    if (seen.push(Number(value)) === total) break;
  }
  await sending;
  const byPartition = (a: number, b: number) => (a % partitionCount) - (b % partitionCount);
  expect(seen.toSorted(byPartition)).toEqual(all.toSorted(byPartition));
}

/** A second member joins while the first is working. */
async function consume(
  world: SlowWorld,
  loop: (consumer: Consumer, handle: Handle) => Promise<void>,
): Promise<void> {
  const seen: number[] = [];
  const join = (): Promise<void> => {
    const { client, process } = world.newHost();
    return loop(client.consumer({ ...member, autoCommitMs: 1_000 }), async ({ value }) => {
      seen.push(Number(value));
      await process.sleep(workMs);
    });
  };
  await world.send(total);
  const first = join();
  await world.waitFor(() => seen.length > 0, [first]);
  await world.waitFor(() => isAllCommitted(world), [first, join()]);
  expectEachOnce(world, seen);
}

async function transact(world: SlowWorld): Promise<void> {
  const { client, process } = world.newHost();
  const producer = client.producer({ transactionalId: "transfers" });
  for (let first = 0; first < total; first += 6) {
    await retrying(world, [TimeoutError, TransactionAbortedError], async () => {
      await using tx = await producer.transaction();
      const records = all.slice(first, first + 6).map((n) => ({ key: `${n}`, value: `${n}` }));
      await tx.sendMany(orders, records);
      await process.sleep(3 * workMs);
      await retrying(world, [TransactionOutcomeUnknownError], () => tx.commit());
    });
  }
  await world.waitFor(async () => (await world.read(orders.name)).length >= total, []);
  expect(sorted(await world.read(orders.name))).toEqual(all);
}

async function copy(world: SlowWorld): Promise<void> {
  await world.create(invoices.name);
  await world.send(total);
  const seen: number[] = [];
  const join = (transactionalId: string): Promise<void> => {
    const { client, process } = world.newHost();
    return client.consumer(member).run(
      orders,
      async ({ value }, { tx }) => {
        seen.push(Number(value));
        await process.sleep(workMs);
        tx.send(invoices, { value });
      },
      { transactionalId },
    );
  };
  const first = join("a");
  await world.waitFor(() => seen.length > 0, [first]);
  const isDone = async () => new Set(await world.read(invoices.name)).size === total;
  await world.waitFor(isDone, [first, join("b")]);
  expect(sorted(await world.read(invoices.name))).toEqual(all);
  if (!mayMissDeadlines(world)) expect(sorted(seen)).toEqual(all);
}

async function work(world: SlowWorld): Promise<void> {
  const seen: number[] = [];
  const join = (): Promise<void> => {
    const { client, process } = world.newHost();
    return client.queue(orders, { group: "workers" }).run(async ({ value }) => {
      seen.push(Number(value));
      await process.sleep(workMs);
    });
  };
  await world.send(total);
  const workers = [join(), join()];
  await world.waitFor(() => new Set(seen).size === total, workers);
  const queue = world.sdk.queue(orders, { group: "workers" });
  const isEmpty = async () => Object.values(await queue.counts()).every((jobs) => jobs === 0);
  await world.waitFor(isEmpty, workers);
  expectEachOnce(world, seen);
}

async function count(world: SlowWorld): Promise<void> {
  await world.create(counts.name);
  const starting = ["a", "b"].map((id) => {
    const { client, process } = world.newHost();
    const options = { client, clock: process, timers: process };
    return retrying(world, [TimeoutError], () => start(world, id, options));
  });
  const loops = (await Promise.all(starting)).map(({ app }) => app.stopped);
  const sending = trickle(world);
  await world.waitFor(async () => (await world.read(counts.name)).length >= total, loops);
  await sending;
  expect(sorted(await world.read(counts.name))).toEqual(all.map((n) => Math.floor(n / 10) + 1));
}

async function administer(world: SlowWorld): Promise<void> {
  const { client, process } = world.newHost();
  const admin = client.admin();
  const call = async <T>(request: () => Promise<T>): Promise<T> => {
    await process.sleep(2 * workMs);
    return retrying(world, [TimeoutError], request);
  };
  await world.send(total);
  await world.sdk.consumer({ ...member, stopAtEnd: true }).run(orders, () => undefined);
  await call(() => admin.createTopics([{ name: invoices.name }], { ifNotExists: true }));
  expect(await call(() => admin.describeTopics([invoices.name]))).toHaveLength(1);
  expect((await call(() => admin.describeCluster())).brokers).toHaveLength(3);
  expect(await call(() => admin.listGroups())).toHaveLength(1);
  expect(await call(() => admin.describeGroups([member.group]))).toHaveLength(1);
  const [described] = await call(() => admin.describeGroupLag([member.group]));
  expect(described?.partitions.map(({ lag }) => lag)).toEqual([0, 0, 0]);
  expect(await call(() => admin.listGroupOffsets(member.group))).toHaveLength(partitionCount);
  expect(await call(() => admin.listTransactions())).toEqual([]);
}

async function trickle(world: SlowWorld): Promise<void> {
  for (let sent = 0; sent < total; sent += partitionCount) {
    await world.send(partitionCount);
    await world.process.sleep(6_000);
  }
}

async function isAllCommitted(world: SlowWorld): Promise<boolean> {
  return (await world.committed()).every((offset) => offset === total / partitionCount);
}

/** Only a freeze outlasts a session or a lock, so nothing else is a reason to repeat work. */
function expectEachOnce(world: SlowWorld, seen: readonly number[]): void {
  expect(sorted(world.options.freezes ? new Set(seen) : seen)).toEqual(all);
}

/** A freeze outlasts a transaction, and a series of slow errors can use up a deadline. */
function mayMissDeadlines({ options }: SlowWorld): boolean {
  return Boolean(options.freezes || (options.delays && options.errors));
}

/** Repeats a call after these errors, but only in a world in which it may miss its deadline. */
async function retrying<T>(
  world: SlowWorld,
  errorTypes: readonly (abstract new (...args: never[]) => Error)[],
  call: () => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      const isExpected = errorTypes.some((type) => error instanceof type);
      if (!isExpected || !mayMissDeadlines(world)) throw error;
    }
  }
}
