import type { NodeId } from "@sordini/base";
import { FileError } from "@sordini/storage";
import { expect, test } from "vitest";
import { verifyReplica } from "../src/maintenance/repair-calls.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { Mover } from "./moving-cluster.ts";
import { TransactionalTopic } from "./transactional-topic.ts";

const values = ["a", "b", "c", "d", "e"];
const batchBytes = 69;
const roundMs = 31_000;

/** Flips a bit in the first segment on a broker. */
function flip(cluster: TestCluster, id: NodeId, position: number): void {
  const files = cluster.disks.get(id)!;
  const path = files.paths().find((each) => each.endsWith(".log"))!;
  files.corrupt(path, { position, value: files.bytesOf(path)[position]! ^ 1 });
}

function countsOn(cluster: TestCluster, id: NodeId) {
  return cluster.broker(id).statistics.scrubCounts;
}

async function start(replicas: readonly NodeId[]) {
  const cluster = await TestCluster.start([1, 2, 3]);
  const ref = await cluster.topic("flights", { replicas });
  for (const value of values) await cluster.at(1).produce(ref, [value]);
  const corrupt = (id: NodeId, offset: number) => flip(cluster, id, offset * batchBytes + 65);
  const findingsOn = async (id: NodeId) => {
    const report = cluster.broker(id).api.describeBrokerHealth({}, callFrom("test"));
    await cluster.time.advance(10);
    return report;
  };
  return { cluster, ref, mover: new Mover(cluster), corrupt, findingsOn };
}

test("replicas that are all corrupt in different batches repair each other unasked", async () => {
  const { cluster, ref, corrupt } = await start([1, 2, 3]);
  const before = cluster.state(ref);
  for (const id of [1, 2, 3]) corrupt(id, id);
  await cluster.time.advance(2 * roundMs);
  for (const id of [1, 2, 3]) {
    expect(countsOn(cluster, id)).toMatchObject({ corruptRanges: 1, repairedRanges: 1 });
  }
  expect(cluster.state(ref)).toEqual(before);
});

test("replicas that all have zeroed bytes in the same block repair each other", async () => {
  const { cluster, ref, mover } = await start([1, 2, 3]);
  const segments = [1, 2, 3].map((id) => {
    const files = cluster.disks.get(id)!;
    const path = mover.filesOn(id, ref).find((each) => each.endsWith(".log"))!;
    const original = files.bytesOf(path).slice();
    for (let at = 40; at < 40 + batchBytes; at++) {
      files.corrupt(path, { position: id * batchBytes + at, value: 0 });
    }
    return { files, path, original };
  });
  await cluster.time.advance(2 * roundMs);
  for (const { files, path, original } of segments) expect(files.bytesOf(path)).toEqual(original);
});

test("a corrupt batch that a background job reads is repaired without an error", async () => {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  mover.logOn(2, ref)!.sealBelow(values.length);
  await cluster.at(1).produce(ref, ["f"]);
  await cluster.shutdown(2, 100);
  const snapshots = mover.filesOn(2, ref).filter((path) => /snapshot|producers/.test(path));
  for (const path of snapshots) cluster.disks.get(2)!.unlink(path);
  corrupt(2, 2);
  await cluster.startBroker(2);
  await cluster.time.until(() => countsOn(cluster, 2).repairedRanges === 1, 5_000);
  const messages = cluster.log.lines.map(({ message }) => message);
  expect(messages).toContain("A read has met a corrupt batch");
  expect(messages).not.toContain("A background job on a log failed");
});

test("a range is reported, and the log stays writable, until a copy is available", async () => {
  const { cluster, ref, corrupt, findingsOn } = await start([1, 2]);
  await cluster.shutdown(2);
  corrupt(1, 2);
  await cluster.time.advance(2 * roundMs);
  expect(await findingsOn(1)).toMatchObject({ corruptReplicas: { examples: ["flights-0"] } });
  expect(await cluster.at(1).produce(ref, ["f"], { acks: 1 })).toHaveProperty("baseOffset", 5);
  await cluster.startBroker(2);
  await cluster.time.advance(6_000);
  expect(await findingsOn(1)).toMatchObject({ corruptReplicas: { count: 0 } });
});

test("no replica gives up its log while all have lost the same batch", async () => {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  for (const id of [1, 2]) corrupt(id, 2);
  await cluster.time.advance(2 * roundMs);
  expect([1, 2].map((id) => mover.logOn(id, ref)?.integrity.corruptRanges)).toMatchObject([
    [{ from: 2, to: 3 }],
    [{ from: 2, to: 3 }],
  ]);
  expect(cluster.state(ref).isr).toEqual([1, 2]);
});

test("a diverged follower whose corrupt batch exists nowhere else is replaced", async () => {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  cluster.network.cut(1, 2);
  await cluster.at(1).produce(ref, ["x"], { acks: 0 });
  cluster.controller.fence(1);
  await cluster.time.advance(50);
  corrupt(1, 5);
  cluster.network.heal();
  await cluster.time.until(() => cluster.state(ref).isr.length === 2, 20_000);
  expect(mover.filesOn(1, ref)).toContainEqual(expect.stringContaining("-damaged/"));
});

test("a removed replica keeps its log until it has repaired the remaining one (I78)", async () => {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  corrupt(1, 2);
  cluster.network.cut(1, 2);
  await mover.move(ref, [1]);
  await cluster.shutdown(2);
  await cluster.startBroker(2);
  await cluster.time.advance(5_000);
  expect(mover.filesOn(2, ref)).not.toEqual([]);
  cluster.network.heal();
  await cluster.time.until(() => mover.filesOn(2, ref).length === 0, 20_000);
  expect(countsOn(cluster, 1).repairedRanges).toBe(1);
});

test("a returning replica scrubs the log that it has kept since its removal (I77)", async () => {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  mover.logOn(2, ref)!.sealBelow(values.length);
  await cluster.at(1).produce(ref, ["f"]);
  // Broker 2 keeps its log for as long as broker 1 is not intact.
  for (const id of [1, 2]) corrupt(id, 2);
  await mover.move(ref, [1]);
  await cluster.time.advance(100);
  mover.start(ref, [1, 2]);
  corrupt(2, 4);
  await cluster.time.advance(2 * roundMs);
  expect(mover.logOn(2, ref)).toBeUndefined();
  expect(countsOn(cluster, 2).repairedRanges).toBe(1);
});

test("a returning replica rewrites a lost index while there is no leader (I77)", async () => {
  const { cluster, ref, mover } = await start([1, 2]);
  mover.logOn(2, ref)!.sealBelow(values.length);
  await cluster.at(1).produce(ref, ["f"]);
  await cluster.shutdown(2, 100);
  await mover.move(ref, [1]);
  cluster.killAndFence(1);
  const index = mover.filesOn(2, ref).find((path) => path.endsWith("0.index"))!;
  cluster.disks.get(2)!.unlink(index);
  await cluster.startBroker(2);
  mover.start(ref, [1, 2]);
  await cluster.time.advance(2 * roundMs);
  expect(mover.logOn(2, ref)).toBeUndefined();
  expect(mover.filesOn(2, ref)).toContain(index);
});

test("a less compacted replica cleans its log, so that no aborted record returns", async () => {
  const topic = await TransactionalTopic.start([1, 2], { "cleanup.policy": "compact" });
  const { cluster, ref } = topic;
  await topic.write(7, "a=aborted");
  await topic.end(7, "abort");
  await topic.write(null, "b=1");
  const mover = new Mover(cluster);
  mover.logOn(1, ref)!.sealBelow(3);
  await cluster.time.until(() => mover.logOn(1, ref)!.cleanedEnd === 3, 20_000);
  expect(mover.logOn(2, ref)!.cleanedEnd).toBe(0);
  for (const position of [18, 30]) flip(cluster, 1, position);
  expect(await cluster.at(1).fetch(ref)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  await cluster.time.until(() => countsOn(cluster, 1).repairedRanges === 1, 500);
  expect(mover.logOn(2, ref)!.cleanedEnd).toBe(3);
});

test("the scrubber keeps to its rate", async () => {
  const { cluster, ref, mover } = await start([1]);
  await mover.fill(ref, 4096);
  mover.set("sordini.log.scrubber.bytes.per.second", 100 << 10);
  mover.set("sordini.log.scrubber.backoff.ms", 10);
  await cluster.time.advance(15_000);
  // It has made two reads of 1 MiB, each of which ends with a whole block.
  expect(countsOn(cluster, 1).verifiedBytes / 2 ** 20).toBeCloseTo(2, 1);
});

test.each(["shutdown", "crash"])("lost sealed segments are copied back after a %s", async (how) => {
  const cluster = await TestCluster.start([1, 2]);
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs: { "segment.ms": "1" } });
  const mover = new Mover(cluster);
  for (const value of values) {
    await cluster.at(1).produce(ref, [value]);
    await cluster.time.advance(5);
  }
  for (const id of [1, 2]) {
    await cluster.shutdown(id, 100);
    if (how === "crash") {
      await cluster.startBroker(id);
      cluster.killAndFence(id);
    }
    const path = mover.filesOn(id, ref).filter((each) => each.endsWith(".log"))[id]!;
    const files = cluster.disks.get(id)!;
    if (id === 1) files.unlink(path);
    else files.plant(path, files.bytesOf(path).slice(0, 20));
  }
  for (const id of [1, 2]) await cluster.startBroker(id);
  await cluster.time.advance(10_000);
  expect([1, 2].map((id) => countsOn(cluster, id).repairedRanges)).toEqual([1, 1]);
  expect(await cluster.at(cluster.state(ref).leader).read(ref)).toEqual(values);
});

test.each([
  [[1], "abde"],
  [[1, 2], "abcde"],
])("a salvaged log is used only as a last resort, with replicas %j", async (replicas, expected) => {
  const { cluster, ref, mover, corrupt } = await start(replicas);
  await cluster.shutdown(1, 100);
  corrupt(1, 2);
  await cluster.change(1, ref, (_, directory) => directory.repair(ref));
  await cluster.time.advance(10);
  await cluster.startBroker(1);
  await cluster.time.until(() => cluster.state(ref).isr.length === replicas.length);
  await cluster.shutdown(2);
  await cluster.time.advance(100);
  expect((await cluster.at(1).read(ref)).join("")).toBe(expected);
  expect(mover.logOn(1, ref)?.integrity.isSalvaged).toBe(false);
  const { salvageEpoch, leaderEpoch } = cluster.state(ref);
  expect(salvageEpoch).toBe(expected === "abde" ? leaderEpoch : undefined);
});

/** Returns a cluster whose leader, broker 1, has its records only in sealed segments on disk. */
async function startCold(replicas: readonly NodeId[]) {
  const { cluster, ref, mover } = await start(replicas);
  mover.logOn(1, ref)!.sealBelow(values.length);
  await cluster.at(1).produce(ref, ["f"]);
  await cluster.shutdown(1, 100);
  await cluster.startBroker(1);
  await cluster.time.advance(500);
  cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: null });
  await cluster.time.advance(100);
  const path = mover.filesOn(1, ref).find((each) => each.endsWith(".log"))!;
  const files = cluster.disks.get(1)!;
  const failReads = async (code: "EIO" | "ENOENT") => {
    files.onOperation = (operation) => {
      if (operation.kind === "read" && operation.path === path) throw new FileError(code, path);
    };
    expect(await cluster.at(1).fetch(ref)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  };
  const read = async () => (await cluster.at(cluster.state(ref).leader).read(ref)).join("");
  return { cluster, files, failReads, read };
}

test.each(["EIO", "ENOENT"] as const)("a segment that fails with %s is repaired", async (code) => {
  const { cluster, failReads, read } = await startCold([1, 2, 3]);
  await failReads(code);
  await cluster.time.until(() => countsOn(cluster, 1).repairedRanges === 1, 500);
  expect(await read()).toBe("abcdef");
});

test("a temporary read error does not take the only replica offline", async () => {
  const { cluster, files, failReads, read } = await startCold([1]);
  await failReads("EIO");
  await cluster.time.advance(20_000);
  files.onOperation = undefined;
  await cluster.time.advance(6_000);
  expect(await read()).toBe("abcdef");
});

test("an elected replica that cannot read its only copy of a batch goes offline", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { "min.insync.replicas": "1" };
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
  const mover = new Mover(cluster);
  await cluster.shutdown(2, 100);
  await cluster.at(1).produce(ref, ["a"]);
  cluster.killAndFence(1);
  await cluster.startBroker(2);
  await cluster.launch(1);
  const path = mover.filesOn(1, ref).find((each) => each.endsWith(".log"))!;
  cluster.disks.get(1)!.makeUnreadable(path, 0);
  await cluster.time.advance(10_000);
  expect(mover.logOn(1, ref)?.online).toBe(true);
  await cluster.time.until(() => cluster.state(ref).leader === -1, 30_000);
});

test("a leader that has no space for a repair hands over", async () => {
  const { cluster, files, failReads, read } = await startCold([1, 2, 3]);
  files.free = 1000;
  await failReads("EIO");
  await cluster.time.advance(30_000);
  expect(await read()).toBe("abcdef");
});

test("a salvaged log does not offer its holes as a repair", async () => {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  const epoch = mover.logOn(1, ref)!.epochs.epochOf(2);
  await cluster.shutdown(1, 100);
  corrupt(1, 2);
  await cluster.change(1, ref, (_, directory) => directory.repair(ref));
  await cluster.time.advance(10);
  let sizeBytes = 0;
  await cluster.change(1, ref, async ({ integrity }) => {
    sizeBytes = (await integrity.readRange({ from: 1, to: 3, epoch })).batches.length;
  });
  await cluster.time.advance(10);
  expect(sizeBytes).toBe(batchBytes);
});

/** Returns a cluster whose replicas are both down. The record "c" is corrupt on broker 1. */
async function startCorrupt() {
  const { cluster, ref, mover, corrupt } = await start([1, 2]);
  for (const id of [2, 1]) await cluster.shutdown(id, 100);
  corrupt(1, 2);
  const startSalvaged = async () => {
    await cluster.change(1, ref, (_, directory) => directory.repair(ref));
    await cluster.time.advance(10);
    await cluster.startBroker(1);
  };
  /** Lets broker 1 lead without "c", which requires the operator to unregister broker 2. */
  const salvage = async () => {
    await startSalvaged();
    const brokerEpoch = cluster.controller.image.brokers.get(2)?.brokerEpoch ?? -1;
    cluster.controller.commit([{ kind: "brokerUnregistered", v: 1, brokerId: 2, brokerEpoch }]);
    await cluster.time.until(() => mover.logOn(1, ref)?.integrity.isSalvaged === false, 25_000);
    await cluster.time.advance(500);
  };
  const pathsOn = (id: NodeId) => cluster.disks.get(id)!.paths().join();
  return { cluster, ref, mover, startSalvaged, salvage, pathsOn };
}

test("a salvaged leader waits for a replica that may have its lost records", async () => {
  const { cluster, ref, startSalvaged } = await startCorrupt();
  await startSalvaged();
  await cluster.time.advance(60_000);
  expect(await cluster.at(1).fetch(ref)).toMatchObject({
    error: "KAFKA_STORAGE_ERROR",
    message: expect.stringMatching(/broker 2 may have.*`sordini cluster unregister 2 --yes`/),
  });
  await cluster.startBroker(2);
  await cluster.time.until(() => cluster.state(ref).isr.length === 2, 10_000);
  expect((await cluster.at(1).read(ref)).join("")).toBe("abcde");
});

test.each([
  [[1, 3], "abcdef"],
  [[0, 1, 2], "abcdef"],
  [[3, 4, 5], "abcde"],
])("a salvaged leader fills holes %j from a shorter log (I67)", async (offsets, expected) => {
  const { cluster, ref, corrupt } = await start([1, 2]);
  await cluster.shutdown(2, 100);
  await cluster.at(1).produce(ref, ["f"], { acks: 1 });
  await cluster.shutdown(1, 100);
  for (const offset of offsets) corrupt(1, offset);
  await cluster.change(1, ref, (_, directory) => directory.repair(ref));
  await cluster.time.advance(10);
  for (const id of [2, 1]) await cluster.startBroker(id);
  await cluster.time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.time.advance(100);
  expect((await cluster.at(1).read(ref)).join("")).toBe(expected);
});

test("a salvaged leader recovers a lost commit marker before it loads its producers", async () => {
  const topic = await TransactionalTopic.start([1, 2], { "cleanup.policy": "compact" });
  const { cluster, ref } = topic;
  await topic.write(7, "a=1");
  await topic.end(7, "commit");
  const { sizeBytes } = new Mover(cluster).logOn(1, ref)!;
  await cluster.shutdown(2, 100);
  await topic.write(null, "b=1");
  await cluster.shutdown(1, 100);
  flip(cluster, 1, sizeBytes - 2);
  await cluster.change(1, ref, (_, directory) => directory.repair(ref));
  await cluster.time.advance(10);
  for (const id of [2, 1]) await cluster.startBroker(id);
  await cluster.time.advance(2_000);
  const replica = [...cluster.broker(1).replicas].find((each) => each.ref.topicId === ref.topicId);
  expect(replica?.producers?.lastStable).toBe(3);
});

test("a salvaged log is marked as corrupt before it is replaced (I59)", async () => {
  const { cluster, ref, corrupt } = await start([1, 2]);
  await cluster.shutdown(1, 100);
  corrupt(1, 2);
  await cluster.change(1, ref, (_, directory) => directory.repair(ref));
  await cluster.time.advance(10);
  await cluster.startBroker(1);
  await cluster.time.until(() => cluster.state(ref).isr.length === 2);
  expect(JSON.stringify(cluster.log.lines)).toContain("dropped records that the leader may have");
});

test("a move keeps the records that a salvage has dropped from the leader (I80)", async () => {
  const { cluster, ref, mover, salvage, pathsOn } = await startCorrupt();
  await salvage();
  await mover.move(ref, [1, 3]);
  await cluster.startBroker(2);
  await cluster.time.advance(10_000);
  expect(pathsOn(2)).toMatch(/quarantine\/[^/]+\.2-4\./);
});

test("a removed follower of a salvaged leader keeps the dropped records (I80)", async () => {
  const { cluster, ref, mover, salvage, pathsOn } = await startCorrupt();
  await salvage();
  await cluster.startBroker(2);
  await cluster.time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.at(1).produce(ref, ["f"]);
  await mover.move(ref, [1, 3]);
  await cluster.time.advance(10_000);
  expect(pathsOn(2)).toMatch(/quarantine\/[^/]+\.2-5\./);
  // Broker 3 has copied the hole, so it has nothing to keep.
  await mover.move(ref, [1]);
  await cluster.time.advance(10_000);
  expect(pathsOn(3)).not.toMatch(/\.log/);
});

test("a salvaged leader serves and vouches for nothing until that is recorded (I80)", async () => {
  const { cluster, ref, mover, startSalvaged } = await startCorrupt();
  await startSalvaged();
  await cluster.time.until(() => cluster.state(ref).leader === 1, 25_000);
  const isIntact = async ({ leaderEpoch }: { leaderEpoch: number }) => {
    const request = { ...ref, leaderEpoch, ageMsMax: 60_000 };
    await cluster.time.advance(500);
    await cluster.broker(1).peerCalls.run(verifyReplica, request, 0);
    await cluster.time.advance(500);
    return cluster.broker(1).peerCalls.run(verifyReplica, request, 0);
  };
  const before = cluster.state(ref);
  expect(await isIntact(before)).toEqual({ isIntact: false });
  await cluster.startBroker(2);
  await cluster.time.until(() => mover.logOn(1, ref)?.integrity.isSalvaged === false, 25_000);
  expect(cluster.state(ref).salvageEpoch).toBeGreaterThan(before.leaderEpoch);
  expect(await isIntact(before)).toEqual({ isIntact: false });
  expect(await isIntact(cluster.state(ref))).toEqual({ isIntact: true });
});

test("a move keeps a removed log that is corrupt (I80)", async () => {
  const { cluster, ref, mover } = await start([1, 2]);
  const log = mover.logOn(2, ref)!;
  const reads = Promise.withResolvers<undefined>();
  cluster.disks.get(1)!.onOperation = ({ kind }) => (kind === "read" ? reads.promise : undefined);
  await mover.move(ref, [1]);
  await cluster.time.advance(50);
  log.integrity.markCorrupt("a test has corrupted it");
  reads.resolve(undefined);
  await cluster.time.advance(10_000);
  expect(cluster.disks.get(2)!.paths().join()).toMatch(/-damaged\/\d+\.log/);
});
