import { crc32c, type NodeId } from "@sordini/base";
import { BatchBuilder, iterateBatches } from "@sordini/records";
import { expect, test } from "vitest";
import type { FetchedPartition } from "../src/api.ts";
import { checkSequence } from "../src/replicas/sequence-check.ts";
import { callFrom } from "./client.ts";
import {
  abortedInMemory,
  cleanerBackoffMs,
  committedRecordsOf,
  TransactionalTopic,
} from "./transactional-topic.ts";

const retentionMs = 500;
/** Long enough for every replica to clean, for the retention to pass, and for the removal. */
const removalMs = 4 * retentionMs + 10 * cleanerBackoffMs;

/** Creates a compacted partition in which each batch has its own segment. */
function start(replicas: readonly NodeId[]): Promise<TransactionalTopic> {
  return TransactionalTopic.start(replicas, {
    "cleanup.policy": "compact",
    "segment.ms": "1",
    "min.cleanable.dirty.ratio": "0.01",
    "delete.retention.ms": `${retentionMs}`,
  });
}

/** Makes the previous batch cleanable, and waits until the cleaners have nothing left to do. */
async function settle(topic: TransactionalTopic): Promise<void> {
  await topic.write(null, "end=1");
  await topic.cluster.time.advance(removalMs);
}

function abortedOn(topic: TransactionalTopic, id: NodeId) {
  return abortedInMemory(topic.partitionOn(id));
}

function passesOf({ cluster }: TransactionalTopic): number {
  return cluster.log.lines.filter(({ message }) => message === "Cleaned a log").length;
}

test("aborted records displace nothing, and only each producer's last marker stays", async () => {
  const topic = await start([1, 2]);
  await topic.write(7, "a=committed");
  await topic.end(7, "commit");
  await topic.write(7, "a=aborted");
  await topic.write(8, "a");
  await topic.end(7, "abort");
  await topic.end(8, "abort");
  await topic.write(7, "b=committed");
  await topic.end(7, "commit");
  await settle(topic);
  for (const id of [1, 2]) {
    const expected = ["a=committed", "abort 8", "b=committed", "commit 7", "end=1"];
    expect(await topic.contents(id)).toEqual(expected);
    expect(await topic.readCommitted(id)).toEqual(["a=committed", "b=committed", "end=1"]);
    expect(abortedOn(topic, id)).toEqual([]);
  }
  const passes = passesOf(topic);
  await topic.cluster.time.advance(removalMs);
  expect(passesOf(topic)).toBe(passes);
});

test("the last marker of a producer is removed once the producer has expired", async () => {
  const topic = await start([1]);
  await topic.write(7, "a=1");
  await topic.end(7, "commit");
  await settle(topic);
  expect(topic.partitionOn(1).producers?.expire({ idleMs: 0, countMax: 1 })).toBe(1);
  await settle(topic);
  expect(await topic.contents(1)).toEqual(["a=1", "end=1", "end=1"]);
});

test("an open transaction stops the cleaner, which does not spin meanwhile", async () => {
  const topic = await start([1, 2]);
  await topic.write(null, "a=1");
  await topic.write(7, "a=open");
  await topic.write(null, "b=1");
  await topic.write(null, "b=2");
  await settle(topic);
  for (const id of [1, 2]) {
    expect(await topic.contents(id)).toEqual(["a=1", "a=open", "b=1", "b=2", "end=1"]);
  }
  expect(passesOf(topic)).toBe(2);
  await topic.end(7, "abort");
  await topic.cluster.time.advance(removalMs);
  for (const id of [1, 2]) {
    expect(await topic.contents(id)).toEqual(["a=1", "b=2", "end=1", "abort 7"]);
  }
});

test.each([
  ["abort", "commit", ["b=second", "end=1"]],
  ["commit", "abort", ["a=first", "end=1"]],
] as const)("B53: an absent replica still gets the %s marker", async (first, second, expected) => {
  const topic = await start([1, 2, 3]);
  const { cluster } = topic;
  await topic.write(7, "a=first");
  cluster.killAndFence(3);
  await topic.end(7, first);
  await topic.write(7, "b=second");
  await topic.end(7, second);
  await settle(topic);
  expect(await topic.contents(1)).toContain(`${first} 7`);

  await topic.rejoin(3);
  expect(await topic.readCommitted(3)).toEqual(expected);
  await cluster.time.advance(removalMs);
  for (const id of [1, 2, 3]) expect(await topic.contents(id)).not.toContain(`${first} 7`);
  for (const id of [1, 2]) cluster.killAndFence(id);
  await topic.rejoin(1);
  expect(topic.leaderId).toBe(3);
  expect(await topic.readCommitted(3)).toEqual(expected);
});

test("a replica that copies a compacted log has the same view and producer state", async () => {
  const topic = await start([1, 2]);
  for (const result of ["commit", "abort", "commit", "abort"] as const) {
    await topic.write(7, `a=${result}`);
    await topic.end(7, result);
  }
  await settle(topic);
  await topic.write(8, "a=open");
  topic.cluster.killAndFence(2);
  topic.cluster.disks.delete(2);
  await topic.rejoin(2);
  // A new replica serves old offsets after its first pass, which the open transaction must allow.
  await topic.cluster.time.until(() => !topic.partitionOn(2).needsCleaningAt(0), removalMs);
  expect(await topic.readCommitted(2)).toEqual(["a=commit", "end=1"]);
  expect(await topic.fetch(2)).toMatchObject({ lastStable: 9, highWatermark: 10 });

  await topic.cluster.shutdown(1);
  await topic.cluster.time.advance(50);
  const { api } = topic.cluster.broker(topic.leaderId);
  const [producers] = (await api.describeProducers([topic.ref], callFrom("test"))) as unknown[];
  expect(producers).toMatchObject([
    { producerId: 7, lastSequence: 3 },
    { producerId: 8, lastSequence: 0 },
  ]);
  // A retry of the committed batch is still recognized, although it is no longer transactional.
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ key: "a", value: "commit" }, 1000);
  const producer = { id: 7, epoch: 0, baseSequence: 2, isTransactional: true };
  const retry = [...iterateBatches(builder.build({ crc32c, producer }))];
  const duplicate = { kind: "duplicate", baseOffset: 4, crcDiffers: false };
  expect(retry.map(({ header }) => checkSequence(topic.leader.producers, header))).toMatchObject([
    duplicate,
  ]);
});

test("a replica that copies from two leaders hides what only the first has cleaned", async () => {
  const topic = await start([1, 2, 3]);
  const { cluster } = topic;
  cluster.killAndFence(3);
  cluster.disks.delete(3);
  topic.logOn(2).clean = () => Promise.resolve(null);
  await topic.write(null, "deleted=1");
  await cluster.time.advance(removalMs);
  await topic.write(7, "a=aborted");
  await topic.end(7, "abort");
  await settle(topic);
  // The next pass stores a snapshot from which the cleaned transaction may be missing.
  await topic.write(null, "b=1");
  await settle(topic);
  for (const id of [1, 2]) void topic.partitionOn(id).raiseLogStart(1);
  await cluster.time.advance(50);

  // Broker 3 gets the producer snapshot from broker 1, and all batches from broker 2.
  topic.logOn(1).read = () => new Promise(() => {});
  await cluster.startBroker(3);
  await cluster.time.advance(200);
  expect(topic.logOn(3)).toMatchObject({ logStart: 1, logEnd: 1 });
  cluster.killAndFence(1);
  await cluster.time.until(() => cluster.state(topic.ref).isr.includes(3));
  await cluster.time.advance(removalMs);
  expect(await topic.readCommitted(3)).toEqual(await topic.readCommitted(2));
  expect(await topic.readCommitted(3)).not.toContain("a=aborted");
});

test("a read of files that are being replaced still lists their aborted transactions", async () => {
  const topic = await start([1]);
  await topic.write(7, "a=aborted");
  const { leader, cluster } = topic;
  const read = leader.read.bind(leader);
  const disk = Promise.withResolvers<void>();
  leader.read = async (request) => (await Promise.all([read(request), disk.promise]))[0];
  const poll = cluster.at(1).poll(topic.ref, { isolation: "readCommitted", maxWaitMs: 20_000 });
  await topic.end(7, "abort");
  await settle(topic);
  expect(abortedOn(topic, 1)).toEqual([]);
  disk.resolve();
  await cluster.time.advance(10);
  const fetched = poll.response?.[0] as FetchedPartition;
  expect(fetched.aborted).toMatchObject([{ producerId: 7, firstOffset: 0 }]);
  expect(committedRecordsOf(fetched)).not.toContain("a=aborted");
});

test("an older snapshot does not reopen a transaction whose marker is gone", async () => {
  const topic = await start([1]);
  const { cluster } = topic;
  const snapshots = () =>
    cluster.disks
      .get(1)!
      .paths()
      .filter((path) => path.includes(".producers"));
  await topic.write(null, "a=1");
  await topic.write(7, "b=1");
  await cluster.time.advance(removalMs);
  const older = snapshots().map((path) => ({ path, bytes: cluster.disks.get(1)!.bytesOf(path) }));
  expect(older).not.toEqual([]);
  await topic.end(7, "commit");
  await settle(topic);
  topic.partitionOn(1).producers?.expire({ idleMs: 0, countMax: 1 });
  await settle(topic);
  expect(await topic.contents(1)).not.toContain("commit 7");

  await cluster.shutdown(1);
  for (const path of snapshots()) cluster.disks.get(1)!.unlink(path);
  for (const { path, bytes } of older) cluster.disks.get(1)!.plant(path, bytes);
  await topic.rejoin(1);
  expect(await topic.readCommitted(1)).toEqual(["a=1", "b=1", "end=1", "end=1"]);
});

test("a follower neither serves nor cleans before it has loaded its producer state", async () => {
  const topic = await start([1, 2]);
  const { cluster, ref } = topic;
  const producers = topic.partitionOn(2).producers!;
  const truncation = Promise.withResolvers<void>();
  void producers.whileTruncating(() => truncation.promise);
  await topic.write(7, "a=aborted");
  await topic.end(7, "abort");
  await settle(topic);
  const request = { isolation: "readCommitted", rack: "2" } as const;
  expect(await cluster.at(2).fetch(ref, request)).toMatchObject({ error: "OFFSET_NOT_AVAILABLE" });
  expect(await topic.contents(2)).toEqual(["a=aborted", "abort 7", "end=1"]);

  const poll = cluster.at(2).poll(ref, { ...request, maxWaitMs: 20_000 });
  truncation.resolve();
  await cluster.time.advance(10);
  topic.partitionOn(2).loadProducersAsFollower();
  await cluster.time.advance(removalMs);
  expect(committedRecordsOf(poll.response?.[0] as FetchedPartition)).toEqual(["end=1"]);
  expect(await topic.contents(2)).toEqual(["abort 7", "end=1"]);
});
