// An app's state, offsets and topics belong together. These tests remove or replace one of them.

import type { Timers } from "@sordini/base";
import {
  type ClientApi,
  type Consumer,
  type DeletedRecords,
  type GroupOffset,
  type ProducerOptions,
  type TopicPartition,
} from "@sordini/client";
import { resetApp, topology } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { inspectApp } from "@sordini/streams/tools";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { counts, runs, start } from "./instance-fixture.ts";

type Options = Parameters<typeof start>[2];

const repartition = "counter-by-digit-repartition";
const copies = { ...orders, name: "copies" } as const;

/** Returns the options of a stateless app that copies `sources`. */
function copier(...sources: string[]) {
  const app = topology("copier", ({ stream }) => {
    for (const name of sources) stream({ ...orders, name }).to(copies);
  });
  return { plan: planOf(app) };
}

/** Runs an instance until it has processed `count` records. */
async function run(f: GroupFixture, count: number, options?: Options): Promise<void> {
  const { app } = await start(f, "a", options);
  await f.until(() => app.counts.processed === count);
  await app.close();
}

/** Resolves to the error that stops a new instance, or to undefined if it keeps running. */
function failureOf(f: GroupFixture, options?: Options): Promise<unknown> {
  const stopped = start(f, "a", options).then(({ app }) => app.stopped);
  return Promise.race([stopped.catch((error: unknown) => error), f.process.sleep(3_000)]);
}

async function countRecords(f: GroupFixture, topic: string | TopicPartition): Promise<number> {
  await f.process.sleep(500);
  let count = 0;
  const consumer = f.sdk.consumer({ from: "earliest", stopAtEnd: true });
  for await (const _ of consumer.subscribe(topic)) count++;
  return count;
}

/** Commits an old offset of `orders` together with its metadata, as a tool might. */
async function putBack(f: GroupFixture, saved: readonly GroupOffset[]): Promise<void> {
  await f.send(1);
  const tool = f.sdk.consumer({ group: "counter", autoCommitMs: false });
  for await (const _ of tool.subscribe(orders)) {
    await tool.commit(saved.filter(({ topic }) => topic === orders.name));
    break;
  }
  await tool.close();
}

async function recreate(f: GroupFixture, name: string): Promise<void> {
  const admin = f.sdk.admin();
  const [described] = await admin.describeConfigs([{ type: "topic", name }]);
  const own = described?.entries.filter(({ source }) => source === "topic") ?? [];
  const config = Object.fromEntries(own.map(({ key, value }) => [key, value as string]));
  await admin.deleteTopics([name]);
  await admin.createTopics([{ name, partitions: 1, replicationFactor: 3, config }]);
}

test.each([
  ["counter-digits-changelog", "MISSING_TOPIC"],
  [repartition, "MISSING_TOPIC"],
  [orders.name, "MISSING_OFFSETS"],
])("an app needs a reset if %s was recreated while it was stopped", (topic, code) =>
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    await recreate(f, topic);
    await f.send(10);
    expect(await failureOf(f)).toMatchObject({ code, message: expect.stringContaining(topic) });
    expect(await countRecords(f, counts.name)).toBe(10);
    await resetApp(f.sdk, "counter");
    await run(f, topic === orders.name ? 20 : 40);
  })(),
);

test.each([
  { app: "counter", sink: counts.name, stages: 2, options: {} },
  { app: "copier", sink: copies.name, stages: 1, options: copier(orders.name) },
])("the $app stops if its offsets are gone, until they are set", ({ app, sink, stages, options }) =>
  withCluster(1, async (f) => {
    const admin = f.sdk.admin();
    await f.create(sink);
    await f.send(10);
    await run(f, 10 * stages, options);
    const topics = (await admin.listGroupOffsets(app)).map(({ topic }) => topic);
    await admin.deleteGroups([app]);
    expect(await failureOf(f, options)).toMatchObject({ code: "MISSING_OFFSETS" });
    await admin.resetGroupOffsets(app, { to: "latest", topics });
    await f.send(5);
    await run(f, 5 * stages, options);
    expect(await countRecords(f, sink)).toBe(15);
  })(),
);

test.each([
  { app: "counter", stages: 2, options: {}, advice: /were deleted before.*orders,0,12 /s },
  { app: "copier", stages: 1, options: copier(orders.name), advice: /cannot continue exactly/ },
])("the $app says why its lost offsets cannot be replaced", ({ app, stages, options, advice }) =>
  withCluster(1, async (f) => {
    await Promise.all([f.create(counts.name), f.create(copies.name)]);
    await f.send(10);
    await run(f, 10 * stages, options);
    await f.send(5);
    await f.sdk.admin().deleteRecords([{ topic: orders.name, partition: 0, beforeOffset: 12 }]);
    await f.sdk.admin().deleteGroups([app]);
    expect(await failureOf(f, options)).toMatchObject({ message: expect.stringMatching(advice) });
  })(),
);

test(
  "a reset changes nothing if its topics cannot be deleted",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    const client = createSdk(f.small.cluster, f.process);
    const newAdmin = client.admin.bind(client);
    const deleteTopics = () => Promise.reject(new Error("crashed"));
    client.admin = () => Object.assign(newAdmin(), { deleteTopics });
    await expect(resetApp(client, "counter")).rejects.toThrow("crashed");
    await f.send(5);
    await run(f, 10);
    await resetApp(f.sdk, "counter");
    await run(f, 30);
  }),
);

test.each([orders.name, repartition])("an app stops if its offset in %s was moved back", (topic) =>
  withCluster(1, async (f) => {
    const admin = f.sdk.admin();
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    await admin.resetGroupOffsets("counter", { to: { shiftBy: -3 }, topics: [topic] });
    // A refusal must not make the next start accept the offset.
    expect(await failureOf(f)).toMatchObject({ code: "OFFSETS_REWOUND" });
    const { message } = (await failureOf(f)) as Error;
    const to = Number(/--to (\d+)/.exec(message)?.[1]);
    await admin.resetGroupOffsets("counter", { to, topics: [topic] });
    await f.send(5);
    await run(f, 10);
    expect(await countRecords(f, counts.name)).toBe(15);
    expect((await inspectApp(f.sdk, "counter")).counts).toMatchObject({ processed: 30 });
  })(),
);

test(
  "an app stops if an old offset was restored together with its metadata",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    const saved = await f.sdk.admin().listGroupOffsets("counter");
    await f.send(5);
    await run(f, 10);
    await putBack(f, saved);
    expect((await inspectApp(f.sdk, "counter")).warnings).toEqual([]);
    expect(await failureOf(f)).toMatchObject({ code: "OFFSETS_REWOUND" });
  }),
);

test(
  "an open transaction does not hide how far the state has come",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    const saved = await f.sdk.admin().listGroupOffsets("counter");
    const { app } = await start(f, "a");
    await f.until(() => runs(app, 2));
    const tx = await f.sdk.producer({ transactionalId: "crashed" }).transaction();
    await tx.send("counter-streams-status", { partition: 1, key: "other", value: "" });
    await f.send(5);
    await f.until(() => app.counts.processed === 10);
    await app.close();
    await putBack(f, saved);
    const failure = failureOf(f);
    await f.process.sleep(1_500);
    await tx.abort();
    expect(await failure).toMatchObject({ code: "OFFSETS_REWOUND" });
  }),
);

test(
  "a task does not wait for the open transaction of another task",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    const tx = await f.sdk.producer({ transactionalId: "crashed" }).transaction();
    await tx.send("counter-streams-status", { partition: 1, key: "other", value: "" });
    // The first run finds its copies before that record, and the second one after it.
    for (const _ of ["first", "second"]) {
      await f.send(5);
      const startMs = f.process.monotonicMs();
      await run(f, 10);
      expect(f.process.monotonicMs() - startMs).toBeLessThan(5_000);
    }
    await tx.commit();
  }),
);

test(
  "a task finds its last copy behind a long stretch of aborted ones",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    const options = { transactionalId: "crashed", batchBytes: 512, bufferBytes: 1_024 };
    const tx = await f.sdk.producer(options).transaction();
    const [topic, copy] = ["counter-streams-status", { partition: 1, key: "other", value: "" }];
    for (let i = 0; i < 1_100; i++) while (!tx.enqueue(topic, copy)) await tx.ready(topic);
    await tx.send(topic, copy);
    await tx.abort();
    await f.send(5);
    const { app } = await start(f, "a");
    await f.until(() => app.counts.processed >= 10);
    await app.close();
    expect(app.counts.processed).toBe(10);
  }),
);

test(
  "an idle task keeps its last copy near the end of the status topic",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    const timers: Timers = {
      after: (ms, callback) => f.process.after(ms === 60_000 ? 5_000 : ms, callback),
      soon: (callback) => f.process.soon(callback),
    };
    const { app } = await start(f, "a", { timers });
    await f.until(() => runs(app, 2));
    await f.process.sleep(1_000);
    const source = { topic: "counter-streams-status", partition: 1 };
    const before = await countRecords(f, source);
    await f.process.sleep(4_000);
    expect(await countRecords(f, source)).toBe(before + 2);
    await app.close();
  }),
);

test(
  "an instance whose assignment is outdated neither stops nor counts twice",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    await run(f, 20);
    // The first assignment has offset 7, as if another instance had then taken over and reached 10.
    const client = createSdk(f.small.cluster, f.process);
    const newConsumer = client.consumer.bind(client);
    client.consumer = (options) => {
      if (options?.group === undefined) return newConsumer(options);
      let isFirst = true;
      const consumer: Consumer = newConsumer({
        ...options,
        async onAssigned(partitions) {
          if (isFirst && partitions.some(({ topic }) => topic === orders.name)) {
            isFirst = false;
            await consumer.seek({ topic: orders.name, partition: 0, to: 7 });
          }
          await options.onAssigned?.(partitions);
        },
      });
      return consumer;
    };
    await f.send(5);
    const { app } = await start(f, "a", { client });
    await f.until(() => app.counts.processed >= 10);
    expect(await countRecords(f, counts.name)).toBe(15);
    await app.close();
  }),
);

test(
  "an app may skip records, and one without state may read them again",
  withCluster(1, async (f) => {
    const admin = f.sdk.admin();
    await Promise.all([f.create(counts.name), f.create(copies.name)]);
    await f.send(10);
    await run(f, 20);
    await run(f, 10, copier(orders.name));
    await f.send(5);
    await admin.resetGroupOffsets("counter", { to: { shiftBy: 1 }, topics: [orders.name] });
    await admin.resetGroupOffsets("copier", { to: "earliest" });
    await run(f, 8);
    await run(f, 15, copier(orders.name));
    expect(await countRecords(f, counts.name)).toBe(14);
    expect(await countRecords(f, copies.name)).toBe(25);
  }),
);

test(
  "a source that a new version adds needs no offsets at first",
  withCluster(1, async (f) => {
    await Promise.all([f.create(copies.name), f.create("refunds")]);
    await f.send(10);
    await run(f, 10, copier(orders.name));
    await f.sdk.producer().send("refunds", { value: "r" });
    const options = copier(orders.name, "refunds");
    await run(f, 1, options);
    await f.sdk.admin().deleteGroupOffsets("copier", ["refunds"]);
    expect(await failureOf(f, options)).toMatchObject({
      code: "MISSING_OFFSETS",
      message: expect.stringContaining("refunds-0"),
    });
    expect(await countRecords(f, copies.name)).toBe(11);
  }),
);

test(
  'from: "latest" skips nothing in a partition that was added while the app was stopped',
  withCluster(1, async (f) => {
    await f.create(copies.name);
    await f.send(10);
    const options = { ...copier(orders.name), from: "latest" } as const;
    const first = await start(f, "a", options);
    await f.until(() => runs(first.app, 1));
    await first.app.close();
    await f.sdk.admin().createPartitions([{ name: orders.name, count: 2 }]);
    await f.sdk.producer().send(orders, { value: "new", partition: 1 });
    const second = await start(f, "a", options);
    await f.until(() => runs(second.app, 2));
    expect(await countRecords(f, copies.name)).toBe(1);
  }),
);

test(
  "a task writes nothing until its start is recorded, and may crash before that",
  withCluster(1, async (f) => {
    await f.create(copies.name);
    await f.send(10);
    const client = createSdk(f.small.cluster, f.process);
    const newProducer = client.producer.bind(client);
    const crash = async () => {
      await f.process.sleep(500);
      throw new Error("crashed");
    };
    client.producer = ((options?: ProducerOptions) => {
      const producer = newProducer(options);
      const send = producer.send.bind(producer);
      const isCrash = (record: unknown) => JSON.stringify(record).includes("started");
      Object.assign(producer, {
        send: (...call: Parameters<typeof send>) => (isCrash(call[1]) ? crash() : send(...call)),
      });
      return producer;
    }) as ClientApi["producer"];
    const options = copier(orders.name);
    expect(await failureOf(f, { ...options, client })).toMatchObject({ message: "crashed" });
    expect(await countRecords(f, copies.name)).toBe(0);
    await run(f, 10, options);
  }),
);

test(
  "a trim that is delayed until after a reset leaves the new repartition topic alone",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    const client = createSdk(f.small.cluster, f.process);
    const newAdmin = client.admin.bind(client);
    const delayed: (() => Promise<DeletedRecords[]>)[] = [];
    client.admin = () => {
      const admin = newAdmin();
      const deleteRecords = admin.deleteRecords.bind(admin);
      admin.deleteRecords = (deletions) =>
        new Promise(() => delayed.push(() => deleteRecords(deletions)));
      return admin;
    };
    const timers: Timers = {
      after: (delayMs, callback) => f.process.after(delayMs === 30_000 ? 500 : delayMs, callback),
      soon: (callback) => f.process.soon(callback),
    };
    const { app } = await start(f, "a", { client, timers, repartitionHistoryMs: 0 });
    await f.until(() => delayed.length === 1);
    await app.close();
    await resetApp(f.sdk, "counter");
    await f.send(10);
    // The shared client learns the new topic's id, as any client does at its next refresh.
    await run(f, 40, { client });
    await expect(delayed[0]?.()).rejects.toMatchObject({ code: "UNKNOWN_TOPIC_ID" });
    expect(await countRecords(f, repartition)).toBe(20);
  }),
);
