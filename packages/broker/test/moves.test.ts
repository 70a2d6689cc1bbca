import { isFailure } from "@sordini/base";
import { imageToRecords, type MetadataRecord, type PartitionState } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { offsetsTopic } from "../src/index.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { GroupClient } from "./group-member.ts";
import { Mover } from "./moving-cluster.ts";
import { ScriptedController } from "./scripted-controller.ts";
import { call, TransactionCluster, transactionalId } from "./transaction-cluster.ts";
import { TransactionalPartition } from "./transactional-partition.ts";
import { TransactionalTopic } from "./transactional-topic.ts";

/** A partition with the record "a" on brokers 1 and 2, and an empty broker 3. */
async function start() {
  const cluster = await TestCluster.start([1, 2, 3]);
  const mover = new Mover(cluster);
  const ref = await cluster.topic("flights", { replicas: [1, 2] });
  await cluster.at(1).produce(ref, ["a"]);
  return { cluster, mover, ref };
}

const compacted = {
  "cleanup.policy": "compact",
  "segment.ms": "1",
  "min.cleanable.dirty.ratio": "0",
  "delete.retention.ms": "200",
};

test("a leader that leaves points its waiting requests to the new leader", async () => {
  const { cluster, mover, ref } = await start();
  const poll = cluster.at(1).poll(ref, { offset: 1, minBytes: 1 << 20, maxWaitMs: 10_000 });
  cluster.controller.pauseMetadata(1);
  await mover.move(ref, [2]);
  const sent = cluster.at(1).send(ref, ["never committed"]);
  await cluster.time.advance(50);
  cluster.controller.resumeMetadata();
  await cluster.time.advance(50);
  const redirect = { error: "NOT_LEADER_OR_FOLLOWER", currentLeader: { leaderId: 2 } };
  expect(sent.responses).toMatchObject([redirect]);
  expect(poll.response).toMatchObject([redirect]);
  expect(await cluster.at(2).read(ref)).toEqual(["a"]);
});

test("removing a follower ends its fetches, and the deletions that wait for it", async () => {
  const topic = await TransactionalTopic.start([1, 2]);
  const { cluster, ref } = topic;
  await topic.write(null, "a=1");
  const poll = cluster.at(2).poll(ref, { offset: 1, maxWaitMs: 10_000, rack: "2" });
  cluster.network.cut(1, 2);
  const request = { ...ref, leaderEpoch: -1, beforeOffset: 1 };
  const deleted = cluster.at(1).deleteRecords([request], callFrom("test"));
  await cluster.time.advance(50);
  await new Mover(cluster).move(ref, [1]);
  expect(poll.response).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
  expect(await deleted).toEqual([{ lowWatermark: 1 }]);
});

describe("deleting logs", () => {
  test("O4: a removed replica stops and frees its disk", async () => {
    const { cluster, mover, ref } = await start();
    expect(mover.filesOn(1, ref)).not.toEqual([]);
    await mover.move(ref, [2, 3]);
    expect([...cluster.broker(1).replicas]).toEqual([]);
    expect(mover.filesOn(1, ref)).toEqual([]);
  });

  test.each([false, true])("O4: a cancelled replica frees its disk (down: %s)", async (isDown) => {
    const { cluster, mover, ref } = await start();
    await mover.fill(ref, 512);
    mover.setRate(1);
    mover.start(ref, [1, 3]);
    await cluster.time.advance(100);
    expect(mover.logOn(3, ref)?.sizeBytes).toBeGreaterThan(0);
    if (isDown) cluster.killAndFence(3);
    await mover.move(ref, null);
    if (isDown) await cluster.startBroker(3);
    await cluster.time.advance(50);
    expect(mover.filesOn(3, ref)).toEqual([]);
  });

  test("O4: a replica that was removed while its broker was down frees its disk", async () => {
    const { cluster, mover, ref } = await start();
    cluster.killAndFence(2);
    await mover.move(ref, [1, 3]);
    restartControllerFrom(cluster, imageToRecords(cluster.controller.image));
    await cluster.startBroker(2);
    await cluster.time.advance(50);
    expect(mover.filesOn(2, ref)).toEqual([]);
  });

  test("with older metadata, a broker quarantines the only copy", async () => {
    const { cluster, mover, ref } = await start();
    await mover.move(ref, [3]);
    await mover.move(ref, [1]);
    const older = imageToRecords(cluster.controller.image);
    await mover.move(ref, [3]);
    await cluster.at(3).produce(ref, ["b"]);
    for (const id of [1, 2, 3]) cluster.kill(id);
    restartControllerFrom(cluster, older);
    await cluster.startBroker(3);
    await cluster.time.advance(50);
    expect(mover.filesOn(3, ref)).toContainEqual(expect.stringMatching(/-stray\/0+\.log$/));
  });
});

/** Replaces the controller by one that has no history before these records. */
function restartControllerFrom(cluster: TestCluster, records: readonly MetadataRecord[]): void {
  const controller = new ScriptedController();
  controller.commit(records);
  const { controllers } = cluster.network;
  for (const id of controllers.keys()) controllers.set(id, controller);
}

describe("a replica that leaves and returns", () => {
  test("O15: a late deletion spares the new log", async () => {
    const { cluster, mover, ref } = await start();
    cluster.disks.get(2)!.onOperation = ({ kind }) => {
      if (kind.startsWith("remove"))
        return new Promise((done) => void cluster.time.after(500, done));
    };
    await mover.move(ref, [1]);
    expect(await mover.move(ref, [2])).toBeGreaterThan(400);
    await cluster.time.advance(5_000);
    cluster.losePower(2);
    await cluster.startBroker(2);
    await cluster.time.advance(50);
    expect(await cluster.at(2).read(ref)).toEqual(["a"]);
  });

  test.each([1, 2])("O15: the old position does not count if broker %i lags", async (lagging) => {
    const { cluster, mover, ref } = await start();
    await mover.fill(ref, 512);
    mover.setRate(256);
    cluster.controller.pauseMetadata(lagging);
    await mover.move(ref, [1]);
    mover.start(ref, [2]);
    await cluster.time.advance(50);
    cluster.controller.resumeMetadata();
    await cluster.time.advance(200);
    expect(cluster.state(ref).isr).toEqual([1]);
    await mover.finish(ref);
    expect((await cluster.at(2).read(ref)).length).toBe(17);
  });

  test("O15: a broker that was down does not bring back a deleted key", async () => {
    const { topic, mover } = await deleteKeyWithoutBroker2();
    const { cluster, ref } = topic;
    mover.start(ref, [2]);
    await cluster.startBroker(2);
    await mover.finish(ref);
    expect((await topic.contents(2)).join()).not.toContain("gone");
  });

  test.each<[string, (state: PartitionState) => Partial<PartitionState>]>([
    [
      "later removals have displaced its own",
      ({ leaderEpoch }) => ({
        removals: Array.from({ length: 16 }, (_, i) => ({ brokerId: 10 + i, leaderEpoch })),
      }),
    ],
    [
      "a quorum recovery",
      ({ leaderEpoch }) => ({ leaderEpoch: leaderEpoch + 1, quorumRecoveryEpoch: leaderEpoch + 1 }),
    ],
  ])("O15: it quarantines its old log after %s", async (_, change) => {
    const { topic, mover } = await deleteKeyWithoutBroker2();
    const { cluster, ref } = topic;
    mover.start(ref, [2]);
    cluster.kill(1);
    const records = imageToRecords(cluster.controller.image).map((record) =>
      record.kind === "partition" ? { ...record, ...change(record) } : record,
    );
    restartControllerFrom(cluster, records);
    for (const id of [2, 1]) await cluster.startBroker(id);
    await cluster.time.until(() => mover.logOn(2, ref)?.logEnd === 4);
    expect((await topic.contents(2)).join()).not.toContain("gone");
    expect(mover.filesOn(2, ref)).toContainEqual(expect.stringContaining("-stray/"));
  });

  test("a removed replica does not take compaction for a salvage", async () => {
    const topic = await TransactionalTopic.start([1, 2], compacted);
    const { cluster, ref } = topic;
    const mover = new Mover(cluster);
    for (const record of ["key=old", "gone=old"]) await topic.write(null, record);
    for (const id of [2, 1]) await cluster.shutdown(id, 100);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(ref).leader === 1, 25_000);
    await cluster.time.advance(100);
    expect(cluster.state(ref).recoveryEpoch).toBeDefined();
    await mover.move(ref, [1]);
    for (const record of ["key=new", "gone", "other=1", "other=2"]) await topic.write(null, record);
    await cluster.time.advance(3_000);
    await cluster.startBroker(2);
    await cluster.time.advance(10_000);
    expect(mover.filesOn(2, ref)).toEqual([]);
  });

  /** Removes broker 2 while it is down, and then deletes a key that its log still has. */
  async function deleteKeyWithoutBroker2() {
    const topic = await TransactionalTopic.start([1, 2], compacted);
    const { cluster, ref } = topic;
    const mover = new Mover(cluster);
    await topic.write(null, "gone=old");
    cluster.killAndFence(2);
    await mover.move(ref, [1]);
    for (const record of ["gone", "other=1", "other=2"]) await topic.write(null, record);
    await cluster.time.advance(3_000);
    expect((await topic.contents(1)).join()).not.toContain("gone");
    return { topic, mover };
  }
});

describe("internal topics", () => {
  test("O6: a move of __consumer_offsets loses no commit and ends the coordinator", async () => {
    const { cluster, mover } = await start();
    const configs = { "cleanup.policy": "compact" };
    const offsets = await cluster.topic(offsetsTopic, { replicas: [1], configs });
    const client = new GroupClient(cluster, "readers");
    let committed = 0;
    const commitUntilMoved = async () => {
      while (committed < 10 || cluster.state(offsets).leader === 1) {
        expect(await client.commit("flights", committed + 1)).toBeNull();
        committed += 1;
        await client.sleep(0.2);
        if (committed === 5) mover.start(offsets, [2, 3]);
      }
      return [await client.committed("flights"), await client.committedAt(1, "flights")];
    };
    let outcome: unknown;
    void commitUntilMoved().then((result) => (outcome = result));
    await cluster.time.until(() => outcome !== undefined, 2_000);
    expect(outcome).toMatchObject([committed, { error: "NOT_COORDINATOR" }]);
  });

  test("O6: an open transaction survives a move of __transaction_state and its data", async () => {
    const cluster = await TransactionCluster.create();
    await cluster.startBroker(4);
    const mover = new Mover(cluster);
    const producer = await cluster.producer(2);
    await producer.send(cluster.a, "x");
    for (const ref of [cluster.stateLog, cluster.a]) await mover.move(ref, [4]);
    const refused = await cluster.run(
      cluster.broker(1).transactions.describe(transactionalId, call),
    );
    expect(isFailure(refused) && refused.error).toBe("NOT_COORDINATOR");
    expect(await producer.end("commit")).toBeNull();
    await cluster.time.advance(300);
    expect(await cluster.contentOf(cluster.a)).toEqual(["x", "<commit>"]);
  });
});

describe("a copy that is overtaken", () => {
  test("O16: by a deletion still detects a retry and hides aborted records", async () => {
    const partition = await TransactionalPartition.start([1]);
    const { cluster, ref } = partition;
    await cluster.startBroker(2);
    const mover = new Mover(cluster);
    await mover.fill(ref, 512);
    const idempotent = { id: 9, isTransactional: false, version: null };
    expect(await partition.write(idempotent)).toBe(16);
    expect([await partition.write(), await partition.write({ sequence: 1 })]).toEqual([17, 18]);
    await partition.mark();
    mover.setRate(1);
    mover.start(ref, [2]);
    await cluster.time.advance(100);
    expect(mover.logOn(2, ref)?.logEnd).toBeLessThan(16);
    await partition.deleteBelow(18);
    mover.setRate(1024);
    await mover.finish(ref);
    expect(mover.logOn(2, ref)?.logStart).toBe(18);
    expect(await partition.write(idempotent)).toBe(16);
    expect(partition.stateOn(2)).toEqual({ lastStable: 20, aborted: ["1:17-19"] });
  });

  test("O16: by compaction still detects a retry and hides aborted records", async () => {
    const topic = await TransactionalTopic.start([1], compacted);
    const { cluster, ref } = topic;
    await cluster.startBroker(2);
    const mover = new Mover(cluster);
    await topic.write(7, "a=aborted");
    for (let i = 0; i < 8; i++) await topic.write(null, `filler=${"x".repeat(64 * 1024)}`);
    mover.setRate(1);
    mover.start(ref, [2]);
    await cluster.time.advance(100);
    expect(await topic.contents(2)).toContain("a=aborted");
    await topic.end(7, "abort");
    await topic.write(8, "b=superseded");
    await topic.end(8, "commit");
    for (const record of ["b=latest", "filler=small", "c=1"]) await topic.write(null, record);
    await cluster.time.advance(3_000);
    expect((await topic.contents(1)).join()).not.toMatch(/a=aborted|b=superseded/);
    mover.setRate(1024);
    await mover.finish(ref);
    const visible = await topic.readCommitted(2);
    expect(visible.filter((record) => !record.startsWith("filler"))).toEqual(["b=latest", "c=1"]);
    const retry = { producerId: 8, producerEpoch: 0, baseSequence: 0, lastOffsetDelta: 0 };
    const verdict = topic.leader.producers.check({ ...retry, codec: 0, recordsCrc: 0 });
    expect(verdict).toMatchObject({ kind: "duplicate" });
  });
});
