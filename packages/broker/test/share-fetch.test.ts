import { crc32c, isFailure, type NodeId, utf8Decode } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { acknowledgeTypes } from "@sordini/model";
import {
  BatchBuilder,
  isBatchIntact,
  iterateBatches,
  iterateRecords,
  recordBytesOf,
} from "@sordini/records";
import type { Acknowledgement } from "@sordini/replication";
import { expect, test } from "vitest";
import type { FetchedPartition, ShareFetch, ShareRequest, ShareResponse } from "../src/index.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { TieredTopic } from "../../object-storage/test/tiered-topic.ts";
import { TransactionalTopic } from "./transactional-topic.ts";

const groupId = "workers";
const { accept, release, reject, renew } = acknowledgeTypes;

async function settled<T>(cluster: TestCluster, promise: Promise<T>): Promise<T> {
  let isDone = false;
  void promise.finally(() => (isDone = true));
  await cluster.time.until(() => isDone, 60_000);
  return promise;
}

async function start(
  configs: Record<string, string> = {},
  { given, batchBytesMax = 1 << 20 }: { given?: TestCluster; batchBytesMax?: number } = {},
) {
  const cluster = given ?? (await TestCluster.start([1, 2, 3]));
  const resource = { type: "group", name: groupId } as const;
  const changes = Object.entries({ "share.auto.offset.reset": "earliest", ...configs }).map(
    ([key, value]) => ({ resource, key, value }),
  );
  const brokers = { type: "cluster", name: "" } as const;
  const limit = { resource: brokers, key: "message.max.bytes", value: String(batchBytesMax) };
  cluster.controller.run({
    kind: "alterConfigs",
    changes: [...changes, limit],
    validateOnly: false,
  });
  const ref = await cluster.topic("jobs", { replicas: [1, 2, 3] });
  const call = callFrom("test");
  const id = await settled(cluster, cluster.broker(1).groups.coordinatorOf(groupId, call));
  await cluster.time.advance(100);
  const { groups } = cluster.broker(id as NodeId);
  const reset = (offset: number) => {
    const items = [{ topic: "jobs", partition: 0, offset }];
    return settled(
      cluster,
      groups.submit({ kind: "alterShareOffsets", groupId, items }, call).reply,
    );
  };
  await reset(-1);
  const add = (...values: string[]) => cluster.at(cluster.state(ref).leader).produce(ref, values);
  return { cluster, ref, add, reset, member: (name: string) => new Member(cluster, ref, name) };
}

/** A session with the broker that leads the partition when the member is created. */
class Member {
  readonly #cluster: TestCluster;
  readonly #ref: PartitionRef;
  readonly #id: string;
  readonly #brokerId: NodeId;
  readonly #pending = new Set<{ cancel(): void }>();
  #epoch = 0;
  lastBatches: readonly Uint8Array[] = [];

  constructor(cluster: TestCluster, ref: PartitionRef, id: string) {
    this.#cluster = cluster;
    this.#ref = ref;
    this.#id = id;
    this.#brokerId = cluster.state(ref).leader;
  }

  /** Returns `value:deliveryCount` for each acquired record. */
  async fetch(options: Partial<ShareFetch> = {}): Promise<string[]> {
    const limits = { maxWaitMs: 0, bytesMax: 1 << 20, recordsMax: 100, recordsPerRange: 100 };
    const result = await this.#send({ forgotten: [], isExact: true, ...limits, ...options }, []);
    if (result === undefined) return [];
    const { records } = result;
    this.lastBatches = records.batches;
    return recordsIn(records.batches).flatMap(({ offset, value }) => {
      const range = records.ranges.find(({ from, to }) => from <= offset && offset < to);
      return range === undefined ? [] : [`${utf8Decode(value!)}:${range.deliveryCount}`];
    });
  }

  async acknowledge(firstOffset: number, types: number[], extra: Partial<Acknowledgement> = {}) {
    const lastOffset = firstOffset + types.length - 1;
    const result = await this.#send(null, [
      { firstOffset, lastOffset, acknowledgeTypes: types, ...extra },
    ]);
    return result!.acknowledgeError?.error ?? "NONE";
  }

  /** Lists the partition once for each acknowledgement. */
  async acknowledgeSeparately(acknowledgements: Acknowledgement[]) {
    const result = await this.#send(null, ...acknowledgements.map((each) => [each]));
    return result?.acknowledgeError?.error ?? "NONE";
  }

  disconnect(): void {
    for (const each of this.#pending) each.cancel();
  }

  async #send(fetch: ShareRequest["fetch"], ...entries: Acknowledgement[][]) {
    const session = { groupId, memberId: this.#id, sessionEpoch: this.#epoch++, isRenewal: true };
    const partitions = entries.map((acknowledgements) => ({ ...this.#ref, acknowledgements }));
    const request = { ...session, fetch, partitions };
    const context = { ...callFrom(this.#id), pending: this.#pending };
    const { api } = this.#cluster.broker(this.#brokerId);
    const response = await settled(this.#cluster, api.shareFetch(request, context));
    if (isFailure<ShareResponse>(response)) throw new Error(response.message);
    return response.partitions[0];
  }
}

function recordsIn(recordSets: readonly Uint8Array[]) {
  return recordSets.flatMap((bytes) =>
    [...iterateBatches(bytes)].flatMap((batch) => [
      ...iterateRecords(recordBytesOf(bytes, batch), batch.header),
    ]),
  );
}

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

const deadLetters = {
  "errors.deadletterqueue.topic.name": "failed",
  "errors.deadletterqueue.copy.record.enable": "true",
};
const optIn = { "errors.deadletterqueue.group.enable": "true" };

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
});

test("an oversized dead letter holds back no other, and is written once it fits", async () => {
  const { cluster, add, member } = await start(deadLetters);
  const failed = await cluster.topic("failed", {
    configs: { ...optIn, "max.message.bytes": "2000" },
  });
  const large = "x".repeat(3_000);
  await add(large, "small");
  const worker = member("worker");
  await worker.fetch();
  await worker.acknowledge(0, [reject, reject]);
  await cluster.time.advance(6_000);
  expect(await cluster.at(1).read(failed)).toEqual(["small"]);
  const resource = { type: "topic", name: "failed" } as const;
  const changes = [{ resource, key: "max.message.bytes", value: "9000" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await cluster.time.advance(6_000);
  expect(await cluster.at(1).read(failed)).toEqual(["small", large]);
});

test("records that have left the disk are delivered again, and become dead letters", async () => {
  const topic = await TieredTopic.create([1, 2, 3]);
  const { cluster } = await start(deadLetters, { given: topic.cluster });
  const failed = await cluster.topic("failed", { configs: optIn });
  await cluster.at(1).produce(topic.ref, ["poison", "slow", "new"]);
  const worker = new Member(cluster, topic.ref, "worker");
  expect(await worker.fetch({ recordsMax: 2 })).toEqual(["poison:1", "slow:1"]);
  await topic.offload();
  expect(await worker.acknowledge(0, [reject, release])).toBe("NONE");
  await cluster.time.advance(500);
  expect(await cluster.at(1).read(failed)).toEqual(["poison"]);
  cluster.killAndFence(1);
  await cluster.time.advance(500);
  const next = new Member(cluster, topic.ref, "next");
  expect(await next.fetch({ maxWaitMs: 1_000 })).toEqual(["slow:2", "new:1"]);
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
])("a dead letter omits headers of an excessive %s", async (_, headers) => {
  const { cluster, ref, member } = await start(deadLetters, { batchBytesMax: 2 << 20 });
  const failed = await cluster.topic("failed", { configs: optIn });
  const builder = new BatchBuilder({ bytesMax: 2 << 20 });
  builder.append({ value: "poison", headers }, 5);
  cluster.at(1).sendBatches(ref, builder.build({ crc32c }));
  const worker = member("worker");
  await worker.fetch({ maxWaitMs: 1_000 });
  await worker.acknowledge(0, [reject]);
  await cluster.time.advance(1_000);
  expect(await cluster.at(1).read(failed)).toEqual(["poison"]);
  const [letter] = recordsIn(((await cluster.at(1).fetch(failed)) as FetchedPartition).recordSets);
  expect(letter!.readHeaderCount()).toBeLessThan(20);
  expect(letter!.readHeaders()[0]?.key).toBe("sordini.dead-letter.omitted-headers");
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
});

test("health shows a queue and its configs only to callers who may describe them", async () => {
  let denied = "";
  const given = await TestCluster.start([]);
  given.brokerOptions = {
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
  const topics = [{ name: "jobs", retentionMs: -1, messageBytesMax: 0 }];
  expect(await inspect()).toMatchObject({
    queues: [{ ...queue, isPartial: true, topics, deadLetterTopic: null }],
  });
  for (denied of ["group", "topic"]) expect(await inspect()).toMatchObject({ queues: [] });
});
