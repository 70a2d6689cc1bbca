import { crc32c, type NodeId } from "@sordini/base";
import { BatchBuilder, buildMarkerBatch, iterateBatches } from "@sordini/records";
import { expect, test, vi } from "vitest";
import type { FetchedPartition } from "../src/api.ts";
import { abortedInMemoryMax, abortedPerStore } from "../src/limits.ts";
import { abortedInMemory, committedRecordsOf, TransactionalTopic } from "./transactional-topic.ts";

/** With these settings, each batch has its own segment. */
const tinySegments = { "segment.ms": "1", "min.insync.replicas": "1", "retention.ms": "-1" };
const committed = ["first=1", "b=committed", "end=1", "last=1"];

/** Writes transactions that span segments, and stores a snapshot that has none of their aborts. */
async function writeHistory(topic: TransactionalTopic): Promise<void> {
  await topic.write(null, "first=1");
  await topic.write(7, "a=aborted");
  await topic.write(8, "b=committed");
  await topic.write(7, "b=aborted");
  await topic.end(8, "commit");
  await topic.end(7, "abort");
  await topic.write(8, "c=aborted");
  await topic.end(8, "abort");
  await topic.write(null, "end=1");
  await topic.write(null, "last=1");
}

async function abortMany({ leader, cluster }: TransactionalTopic, count: number): Promise<void> {
  for (let baseSequence = 0; baseSequence < count; baseSequence++) {
    const builder = new BatchBuilder({ bytesMax: 100 });
    builder.append({ value: "aborted" }, 1000);
    const producer = { id: 9, epoch: 0, baseSequence, isTransactional: true };
    const abort = {
      producerId: 9,
      producerEpoch: 0,
      result: "abort",
      coordinatorEpoch: 0,
    } as const;
    const marker = buildMarkerBatch(abort, { timestamp: 1000, crc32c });
    for (const bytes of [builder.build({ crc32c, producer }), marker]) {
      leader.append(bytes, [...iterateBatches(bytes)]);
    }
    if (baseSequence % 500 === 0) await cluster.time.advance(10);
  }
  await cluster.time.advance(50);
}

function indexFiles({ cluster }: TransactionalTopic, id: NodeId = 1): string[] {
  const paths = cluster.disks.get(id)!.paths();
  return paths.filter((path) => path.endsWith(".txnindex")).toSorted();
}

test("the aborts of sealed segments move to disk on every replica (I79)", async () => {
  const topic = await TransactionalTopic.start([1, 2], tinySegments);
  await writeHistory(topic);
  for (const id of [1, 2]) {
    expect(abortedInMemory(topic.partitionOn(id))).toEqual([]);
    expect(indexFiles(topic, id)).not.toEqual([]);
    expect(await topic.readCommitted(id)).toEqual(committed);
    expect(await topic.readCommitted(id, 1)).toEqual(committed);
  }
  void topic.partitionOn(1).raiseLogStart(9);
  await topic.cluster.time.advance(100);
  for (const id of [1, 2]) expect(indexFiles(topic, id)).toEqual([]);
});

test("memory does not grow with the aborts in the active segment", async () => {
  const topic = await TransactionalTopic.start([1]);
  await abortMany(topic, 3 * abortedPerStore + 5);
  await topic.write(7, "other=committed");
  await topic.end(7, "commit");
  expect(abortedInMemory(topic.partitionOn(1))).toHaveLength(5);
  expect(indexFiles(topic)).toHaveLength(1);
  expect(await topic.readCommitted(1)).toEqual(["other=committed"]);
});

test("memory does not grow behind a hanging transaction", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(7, "a=aborted");
  await topic.write(8, "b=committed");
  await abortMany(topic, abortedInMemoryMax + 1);
  expect(abortedInMemory(topic.partitionOn(1))).toHaveLength(abortedPerStore);
  await topic.end(7, "abort");
  await topic.end(8, "commit");
  expect(await topic.readCommitted(1)).toEqual(["b=committed"]);
});

test.each<[string, (bytes: Uint8Array, other: Uint8Array) => Uint8Array | null]>([
  ["is missing", () => null],
  ["is empty", () => new Uint8Array(0)],
  ["has lost a row", (bytes) => bytes.subarray(0, -24)],
  ["has a wrong producer id", (bytes) => bytes.with(39, 1)],
  ["has the content of another", (_, other) => other],
])("an index file that %s is rebuilt", async (_, corrupt) => {
  const topic = await TransactionalTopic.start([1], tinySegments);
  await writeHistory(topic);
  await topic.cluster.shutdown(1);
  const disk = topic.cluster.disks.get(1)!;
  const [path = "", other = ""] = indexFiles(topic);
  const bytes = corrupt(disk.bytesOf(path), disk.bytesOf(other));
  if (bytes === null) disk.unlink(path);
  else disk.plant(path, bytes);
  await topic.rejoin(1);
  expect(abortedInMemory(topic.partitionOn(1))).toEqual([]);
  // The first rebuild starts inside a transaction, and the second one ends there.
  expect(committedRecordsOf(await topic.fetch(1, { offset: 3, bytesMax: 1 }))).toEqual([]);
  expect(await topic.readCommitted(1)).toEqual(committed);
  expect(indexFiles(topic)).toHaveLength(3);
});

test("a new replica finds the aborts that its leader's snapshot omits", async () => {
  const topic = await TransactionalTopic.start([1, 2], tinySegments);
  topic.cluster.killAndFence(2);
  await writeHistory(topic);
  void topic.partitionOn(1).raiseLogStart(2);
  await topic.cluster.time.advance(50);
  await topic.rejoin(2);
  expect(abortedInMemory(topic.partitionOn(2))).toEqual([]);
  expect(await topic.readCommitted(2)).toEqual(committed.slice(1));
});

test("a stored abort is forgotten when its marker is truncated", async () => {
  const topic = await TransactionalTopic.start([1, 2], tinySegments);
  const { cluster, ref } = topic;
  await topic.write(7, "a=committed");
  cluster.network.cut(1, 2);
  await topic.end(7, "abort");
  await topic.write(null, "truncated=1");
  expect(indexFiles(topic)).toHaveLength(1);
  cluster.controller.fence(1);
  cluster.network.heal();
  await cluster.time.until(() => cluster.state(ref).isr.length === 2);
  expect(indexFiles(topic)).toEqual([]);
  await topic.end(7, "commit");
  await writeHistory(topic);
  expect(await topic.readCommitted(1)).toEqual(["a=committed", ...committed]);
});

test("a read is repeated if the cleaner removes its batches and their index file", async () => {
  const topic = await TransactionalTopic.start([1], {
    ...tinySegments,
    "cleanup.policy": "compact",
    "min.cleanable.dirty.ratio": "0.01",
  });
  const { leader, cluster, ref } = topic;
  const paused = vi.spyOn(topic.logOn(1), "clean").mockResolvedValue(null);
  await writeHistory(topic);
  const read = leader.read.bind(leader);
  const disk = Promise.withResolvers<void>();
  leader.read = async (request) => (await Promise.all([read(request), disk.promise]))[0];
  const poll = cluster
    .at(1)
    .poll(ref, { offset: 1, isolation: "readCommitted", maxWaitMs: 20_000 });
  await cluster.time.advance(10);
  paused.mockRestore();
  await cluster.time.until(() => indexFiles(topic).length === 0);
  disk.resolve();
  await cluster.time.until(() => poll.response !== undefined);
  expect(committedRecordsOf(poll.response?.[0] as FetchedPartition)).toEqual(committed.slice(1));
});
