import { crc32c, utf8Decode } from "@sordini/base";
import { BatchBuilder, isBatchIntact } from "@sordini/records";
import { expect, test } from "vitest";
import type { FetchedPartition } from "@sordini/broker";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { createQueues } from "../src/feature.ts";
import {
  accept,
  deadLetters,
  groupId,
  optIn,
  recordsIn,
  reject,
  release,
  renew,
  settled,
  start,
} from "./queue-member.ts";
import { TransactionalTopic } from "@sordini/broker/test-transactional-topic";

test("a new leader keeps accepts and backoffs, and returns the other records", async () => {
  const { cluster, add, member } = await start({ "share.auto.offset.reset": "latest" });
  const first = member("first");
  await add("old");
  expect(await first.fetch()).toEqual([]);
  await add("a", "b", "c");
  expect(await first.fetch()).toEqual(["a:1", "b:1", "c:1"]);
  const dueMs = cluster.time.monotonicMs() + 20_000;
  expect(await first.acknowledge(2, [accept, release], { delayMs: 20_000 })).toBe("NONE");
  cluster.killAndFence(1);
  await cluster.time.advance(500);
  const second = member("second");
  expect(await second.fetch()).toEqual(["a:1"]);
  expect(await second.fetch({ maxWaitMs: 25_000 })).toEqual(["c:2"]);
  expect(cluster.time.monotonicMs()).toBeGreaterThanOrEqual(dueMs);
});

test("a closed connection wakes another member, and a silent one keeps its lock", async () => {
  const { cluster, add, member } = await start();
  const [killed, silent, waiting] = [member("killed"), member("silent"), member("waiting")];
  await add("a", "b");
  await killed.fetch({ recordsMax: 1 });
  await silent.fetch();
  killed.disconnect();
  expect(await waiting.fetch({ maxWaitMs: 300 })).toEqual(["a:2"]);
  await waiting.acknowledge(0, [accept]);
  await cluster.time.advance(10_000);
  expect(await waiting.acknowledge(1, [accept])).toBe("INVALID_RECORD_STATE");
  await silent.acknowledge(1, [renew]);
  expect(await waiting.fetch({ maxWaitMs: 29_000 })).toEqual([]);
  expect(await waiting.fetch({ maxWaitMs: 2_000 })).toEqual(["b:2"]);
});

test("a deposed leader does not deliver a record that its successor has finished", async () => {
  const { cluster, add, member } = await start();
  const stale = member("stale");
  await stale.fetch();
  await add("a");
  cluster.controller.pauseMetadata(1);
  cluster.controller.fence(1);
  await cluster.time.advance(300);
  const current = member("current");
  expect(await current.fetch()).toEqual(["a:1"]);
  expect(await current.acknowledge(0, [accept])).toBe("NONE");
  expect(await stale.fetch({ maxWaitMs: 1_000 })).toEqual([]);
});

test("the next member starts at the offset of a reset, or at the log start", async () => {
  const { cluster, ref, add, reset, member } = await start();
  const first = member("first");
  await add("a", "b", "c");
  await first.fetch();
  await first.acknowledge(0, [accept, accept, accept]);
  await reset(0);
  const partitions = [{ ...ref, leaderEpoch: -1, beforeOffset: 1 }];
  await settled(cluster, cluster.at(1).deleteRecords(partitions, callFrom("test")));
  expect(await member("second").fetch({ maxWaitMs: 200 })).toEqual(["b:1", "c:1"]);
});

test("one job does not cost its whole batch", async () => {
  const { add, member } = await start();
  const values = Array.from({ length: 1_000 }, (_, i) => String(i).padStart(100));
  await add(...values);
  const worker = member("worker");
  for (let i = 0; i < 5; i++) {
    expect(await worker.fetch({ recordsMax: 1 })).toEqual([`${values[i]}:1`]);
    expect(worker.lastBatches[0]?.length).toBeLessThan(200);
    expect(isBatchIntact(worker.lastBatches[0]!, 0, crc32c)).toBe(true);
  }
  const rest: string[] = [];
  while (rest.length < 995) rest.push(...(await worker.fetch()));
  expect(rest).toEqual(values.slice(5).map((value) => `${value}:1`));
});

test("read_committed skips aborted records, and waits for an open transaction", async () => {
  const { cluster, ref, member } = await start({ "share.isolation.level": "read_committed" });
  const topic = new TransactionalTopic(cluster, ref);
  await topic.write(1, "k=aborted");
  await topic.write(2, "k=committed");
  await topic.end(1, "abort");
  await topic.write(1, "k=open");
  await topic.end(2, "commit");
  const worker = member("worker");
  expect(await worker.fetch()).toEqual(["committed:1"]);
  await topic.end(1, "commit");
  expect(await worker.fetch()).toEqual(["open:1"]);
});

test("a dead letter waits for its topic, survives a failover and keeps its headers", async () => {
  const { cluster, ref, member } = await start(deadLetters);
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  builder.append({ key: "k", value: "poison", headers: [{ key: "trace", value: "7" }] }, 5);
  cluster.at(1).sendBatches(ref, builder.build({ crc32c }));
  const worker = member("worker");
  await worker.fetch({ maxWaitMs: 1_000 });
  expect(await worker.acknowledge(0, [reject])).toBe("NONE");
  cluster.killAndFence(1);
  await cluster.time.advance(500);
  expect(await member("next").fetch()).toEqual([]);
  const failed = await cluster.topic("failed", { replicas: [3], configs: optIn });
  await cluster.time.advance(6_000);
  expect(await cluster.at(3).read(failed)).toEqual(["poison"]);
  const [letter] = recordsIn(((await cluster.at(3).fetch(failed)) as FetchedPartition).recordSets);
  const headers = letter!.readHeaders().map(({ key, value }) => [key, utf8Decode(value!)]);
  expect(Object.fromEntries(headers)).toMatchObject({
    trace: "7",
    "__dlq.errors.offset": "0",
    "sordini.dead-letter.topic": "jobs",
  });
  // The names are stable (docs/reference/stability.md).
  const names = headers.map(([name]) => name);
  const shared = ["topic", "partition", "offset", "group", "message"];
  for (const field of [...shared, "delivery.count"]) {
    expect(names).toContain(`__dlq.errors.${field}`);
  }
  for (const field of [...shared, "timestamp", "attempts", "error"]) {
    expect(names).toContain(`sordini.dead-letter.${field}`);
  }
});

// The next leader would refuse letters that were stored out of order.
test("dead letters stay in order if compaction has removed one of their jobs", async () => {
  const { cluster, ref, member } = await start(deadLetters);
  const failed = await cluster.topic("failed", { configs: optIn });
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  for (const key of ["a", "b", "a"]) builder.append({ key, value: key }, 5);
  cluster.at(1).sendBatches(ref, builder.build({ crc32c }));
  const worker = member("worker");
  await worker.fetch({ maxWaitMs: 1_000 });
  const changes = Object.entries({ "cleanup.policy": "compact", "max.compaction.lag.ms": "1" }).map(
    ([key, value]) => ({ resource: { type: "topic", name: "jobs" } as const, key, value }),
  );
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await cluster.time.advance(20_000);
  expect(await cluster.at(1).read(ref)).toEqual(["b", "a"]);
  await worker.acknowledge(0, [reject, reject]);
  await cluster.time.advance(2_000);
  const letters = recordsIn(((await cluster.at(1).fetch(failed)) as FetchedPartition).recordSets);
  expect(letters.map(({ value }) => value && utf8Decode(value))).toEqual([null, "b"]);
});

test("a dead letter that is too large even as a reference is written once it fits", async () => {
  const { cluster, add, member } = await start(deadLetters);
  const failed = await cluster.topic("failed", {
    configs: { ...optIn, "max.message.bytes": "200" },
  });
  await add("x".repeat(3_000), "small");
  const worker = member("worker");
  await worker.fetch();
  await worker.acknowledge(0, [reject, reject]);
  await cluster.time.advance(6_000);
  expect(await cluster.at(1).read(failed)).toEqual([]);
  const resource = { type: "topic", name: "failed" } as const;
  const changes = [{ resource, key: "max.message.bytes", value: "2000" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await cluster.time.advance(6_000);
  expect(await cluster.at(1).read(failed)).toEqual(["", "small"]);
  // A retry must not take the reference for the job, as it would with this header.
  const [letter] = recordsIn(((await cluster.at(1).fetch(failed)) as FetchedPartition).recordSets);
  expect(letter!.readHeaders().map(({ key }) => key)).not.toContain("sordini.dead-letter.topic");
});

test("a dead letter loses its stack if it does not fit otherwise", async () => {
  const { cluster, add, member } = await start(deadLetters);
  const configs = { ...optIn, "max.message.bytes": "2000" };
  const failed = await cluster.topic("failed", { configs });
  const values = ["x".repeat(1_000), "small"];
  await add(...values);
  const worker = member("worker");
  await worker.fetch();
  const error = { errorName: "Error", errorMessage: "no", errorStack: "s".repeat(1_000) };
  await worker.acknowledge(0, [reject, reject], error);
  await cluster.time.advance(2_000);
  expect(await cluster.at(1).read(failed)).toEqual(values);
});

test("a request cannot repeat a partition to have its window scanned many times", async () => {
  const { add, member } = await start();
  await add("a", "b");
  const worker = member("worker");
  await worker.fetch();
  const at = (offset: number) => ({
    firstOffset: offset,
    lastOffset: offset,
    acknowledgeTypes: [renew],
  });
  expect(await worker.acknowledgeSeparately([at(0), at(0)])).toBe("INVALID_REQUEST");
  expect(await worker.acknowledgeSeparately([at(0), at(1)])).toBe("NONE");
});

test.each([
  ["number", Array.from({ length: 20_000 }, () => ({ key: "", value: null }))],
  ["size", [{ key: new Uint8Array(1_100_000).fill(0xff), value: null }]],
])("a dead letter only refers to a record with headers of an excessive %s", async (_, headers) => {
  const { cluster, ref, member } = await start(deadLetters, { batchBytesMax: 2 << 20 });
  const failed = await cluster.topic("failed", { configs: optIn });
  const builder = new BatchBuilder({ bytesMax: 2 << 20 });
  builder.append({ value: "poison", headers }, 5);
  cluster.at(1).sendBatches(ref, builder.build({ crc32c }));
  const worker = member("worker");
  await worker.fetch({ maxWaitMs: 1_000 });
  await worker.acknowledge(0, [reject]);
  await cluster.time.advance(1_000);
  expect(await cluster.at(1).read(failed)).toEqual([""]);
  const [letter] = recordsIn(((await cluster.at(1).fetch(failed)) as FetchedPartition).recordSets);
  expect(letter!.readHeaderCount()).toBeLessThan(20);
  expect(letter!.readHeaders().at(-1)?.key).toBe("sordini.dead-letter.checksum");
});

test("a failed record that is deleted meanwhile still gets a dead letter", async () => {
  const { cluster, ref, add, member } = await start(deadLetters);
  await add("deleted", "kept");
  const worker = member("worker");
  await worker.fetch();
  await worker.acknowledge(0, [reject, reject]);
  const partitions = [{ ...ref, leaderEpoch: -1, beforeOffset: 1 }];
  await settled(cluster, cluster.at(1).deleteRecords(partitions, callFrom("test")));
  const failed = await cluster.topic("failed", { configs: optIn });
  await cluster.time.advance(6_000);
  const letters = recordsIn(((await cluster.at(1).fetch(failed)) as FetchedPartition).recordSets);
  expect(letters.map(({ value }) => value && utf8Decode(value))).toEqual([null, "kept"]);
  expect(letters[0]!.readHeaders().at(-1)?.key).toBe("sordini.dead-letter.omitted");
  const health = cluster.broker(2).api.describeClusterHealth({ brokerId: null }, callFrom("test"));
  expect(await settled(cluster, health)).toMatchObject({ queues: [{ expired: 1 }] });
});

test("health shows a queue and its configs only to callers who may describe them", async () => {
  let denied = "";
  const given = await TestCluster.start([]);
  given.brokerOptions = {
    features: [createQueues],
    authorizer: {
      authorize: (_, { resource, operation }) => resource.type !== denied && operation !== denied,
      authorizeAny: () => true,
    },
  };
  for (const id of [1, 2, 3]) await given.startBroker(id);
  const { cluster, add } = await start(
    { "errors.deadletterqueue.topic.name": "dlq.jobs" },
    { given },
  );
  await add("a", "b");
  const inspect = () =>
    settled(
      cluster,
      cluster.broker(2).api.describeClusterHealth({ brokerId: null }, callFrom("test")),
    );
  const deadLetterTopic = { name: "dlq.jobs" };
  const queue = { group: groupId, workers: 0, waiting: 2, isPartial: false, deadLetterTopic };
  expect(await inspect()).toMatchObject({ queues: [queue] });
  denied = "describeConfigs";
  const topics = [{ name: "jobs", retentionUsed: 0, messageBytesMax: 0 }];
  expect(await inspect()).toMatchObject({
    queues: [{ ...queue, isPartial: true, topics, deadLetterTopic: null }],
  });
  for (denied of ["group", "topic"]) expect(await inspect()).toMatchObject({ queues: [] });
});

test("a pause lets held records finish, survives a failover, and ends at once", async () => {
  const key = "sordini.share.paused.topics";
  const { cluster, add, member } = await start({ [key]: "other" });
  const setPaused = (value: string) => {
    const changes = [{ resource: { type: "group", name: groupId } as const, key, value }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  };
  const first = member("first");
  await add("a");
  expect(await first.fetch()).toEqual(["a:1"]);
  setPaused("other,jobs");
  await cluster.time.advance(100);
  await add("b");
  expect(await first.fetch({ maxWaitMs: 1_000 })).toEqual([]);
  expect(await first.acknowledge(0, [accept])).toBe("NONE");
  cluster.killAndFence(1);
  await cluster.time.advance(500);
  const second = member("second");
  expect(await second.fetch({ maxWaitMs: 1_000 })).toEqual([]);
  const resumeAtMs = cluster.time.monotonicMs() + 700;
  cluster.time.after(700, () => setPaused("other"));
  expect(await second.fetch({ maxWaitMs: 20_000 })).toEqual(["b:1"]);
  expect(cluster.time.monotonicMs() - resumeAtMs).toBeLessThan(200);
});
