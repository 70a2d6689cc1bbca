// `from: "latest"` may skip only the records that a source had when the app first started with it.

import type { ConsumerOptions } from "@sordini/client";
import { topology } from "@sordini/streams";
import { planOf, prepareApp } from "@sordini/streams/internal";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { start } from "./instance-fixture.ts";

const copies = { ...orders, name: "copies" } as const;

/** Returns the options of an app that copies the new records of `sources`. */
function copier(sources: readonly string[] = [orders.name]) {
  const app = topology("copier", ({ stream }) => {
    for (const name of sources) stream({ ...orders, name }).to(copies);
  });
  return { plan: planOf(app), from: "latest" } as const;
}

/** Wraps a test body with a cluster in which `orders` already has the records "0" to "3". */
function withOldOrders(partitions: number, body: (f: GroupFixture) => Promise<void>) {
  return withCluster(partitions, async (f) => {
    await f.create(copies.name);
    await f.send(4);
    await body(f);
  });
}

/** Does what an instance does that crashes before it has started any task. */
async function prepare(f: GroupFixture, { plan, from } = copier()): Promise<void> {
  await prepareApp(f.sdk, plan, {
    from,
    replicationFactor: 3,
    newSecret: () => "secret",
    clock: { wallMs: () => 0 },
  });
}

/** Resolves to the sorted values of the sink, once the instances have had time to copy all. */
async function readCopies(f: GroupFixture): Promise<string[]> {
  await f.process.sleep(4_000);
  const values: string[] = [];
  const consumer = f.sdk.consumer({ from: "earliest", stopAtEnd: true });
  for await (const { value } of consumer.subscribe(copies)) values.push(String(value));
  return values.sort();
}

test(
  "a record that is sent after start has resolved is read, however late its task starts",
  withOldOrders(2, async (f) => {
    const client = createSdk(f.small.cluster, f.process);
    const newConsumer = client.consumer.bind(client);
    const sent = Promise.withResolvers<void>();
    client.consumer = (options?: ConsumerOptions) => {
      const onAssigned = options?.onAssigned;
      if (onAssigned === undefined) return newConsumer(options);
      return newConsumer({
        ...options,
        onAssigned: (partitions) => sent.promise.then(() => onAssigned(partitions)),
      });
    };
    await start(f, "a", { ...copier(), client });
    await f.send(2);
    sent.resolve();
    expect(await readCopies(f)).toEqual(["4", "5"]);
  }),
);

test(
  "instances that start at once skip nothing that follows the first resolved start",
  withOldOrders(2, async (f) => {
    await Promise.race([start(f, "a", copier()), start(f, "b", copier())]);
    await f.send(4);
    expect(await readCopies(f)).toEqual(["4", "5", "6", "7"]);
  }),
);

test(
  "a partition that is added while the app is stopped is read in full",
  withOldOrders(1, async (f) => {
    await prepare(f);
    await f.sdk.admin().createPartitions([{ name: orders.name, count: 2 }]);
    await f.sdk.producer().send(orders, { value: "new", partition: 1 });
    await start(f, "a", copier());
    expect(await readCopies(f)).toEqual(["new"]);
  }),
);

test(
  "a transaction that is open at the first start is read once it commits",
  withOldOrders(1, async (f) => {
    const tx = await f.sdk.producer({ transactionalId: "open" }).transaction();
    await tx.send(orders, { value: "pending" });
    await prepare(f);
    await tx.commit();
    await start(f, "a", copier());
    expect(await readCopies(f)).toEqual(["pending"]);
  }),
);

test(
  "a task whose start offset was deleted continues at the earliest record",
  withOldOrders(1, async (f) => {
    await prepare(f);
    await f.send(3);
    await f.sdk.admin().deleteRecords([{ topic: orders.name, partition: 0, beforeOffset: 5 }]);
    await start(f, "a", copier());
    expect(await readCopies(f)).toEqual(["5", "6"]);
  }),
);

test(
  "the start offsets of a deleted source do not apply to a new topic of that name",
  withOldOrders(1, async (f) => {
    await prepare(f);
    await f.sdk.admin().deleteTopics([orders.name]);
    await f.create(orders.name);
    await f.send(5);
    await start(f, "a", copier());
    expect(await readCopies(f)).toEqual(["4", "5", "6", "7", "8"]);
  }),
);

test(
  "a new version skips the old records of only the source that it adds",
  withOldOrders(1, async (f) => {
    await f.create("refunds");
    await prepare(f);
    await f.send(1);
    await f.sdk.producer().send("refunds", { value: "old" });
    await start(f, "a", copier([orders.name, "refunds"]));
    await f.sdk.producer().send("refunds", { value: "new" });
    expect(await readCopies(f)).toEqual(["4", "new"]);
  }),
);
