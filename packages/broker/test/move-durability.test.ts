import type { NodeId } from "@sordini/base";
import type { MetadataRecord, PartitionRef, PartitionState } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";
import { afterQuorumRecovery } from "./epoch-jumps.ts";
import { Mover } from "./moving-cluster.ts";
import { ScriptedController } from "./scripted-controller.ts";

describe("a quorum recovery that forgets a move", () => {
  /** Moves a partition from brokers 1 and 2 to `target`, and then loses the end of that move. */
  async function forgetMove(target: readonly NodeId[]) {
    const cluster = await TestCluster.start([1, 2, 3]);
    const mover = new Mover(cluster);
    const ref = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(ref, ["a"]);
    mover.start(ref, target);
    const salvaged = cluster.controller.image;
    await mover.finish(ref);
    expect(mover.filesOn(1, ref)).toEqual([]);
    for (const id of [1, 2, 3]) cluster.kill(id);
    const controller = restartController(cluster, afterQuorumRecovery(salvaged));
    return { cluster, mover, ref, controller };
  }

  test("does not let the replica that has deleted its log erase the others", async () => {
    const { cluster, mover, ref, controller } = await forgetMove([2, 3]);
    for (const id of [3, 2, 1]) await cluster.startBroker(id);
    await cluster.time.advance(500);
    expect([2, 3].map((id) => mover.logOn(id, ref)?.logEnd)).toEqual([1, 1]);
    expect(cluster.state(ref).leader).not.toBe(1);

    cluster.kill(1);
    controller.fence(1);
    const partitions = [{ topic: "flights", partition: 0 }];
    controller.run({ kind: "electLeaders", election: "unclean", partitions });
    await cluster.time.advance(500);
    expect(await cluster.at(2).read(ref)).toEqual(["a"]);
  });

  test("waits for the replica that has the records, and then completes the move", async () => {
    const { cluster, ref } = await forgetMove([3]);
    for (const id of [1, 2, 3]) {
      await cluster.startBroker(id);
      await cluster.time.advance(500);
    }
    expect(await cluster.at(3).read(ref)).toEqual(["a"]);
  });

  test("keeps the only copy if the operator cancels the move that is now stuck", async () => {
    const { cluster, mover, ref, controller } = await forgetMove([3]);
    for (const id of [1, 2]) await cluster.startBroker(id);
    controller.run({
      kind: "alterReassignments",
      partitions: [{ topic: "flights", partition: 0, replicas: null }],
      allowReplicationFactorChange: true,
      validateOnly: false,
    });
    cluster.kill(2);
    controller.fence(2);
    await cluster.startBroker(3);
    await cluster.time.advance(500);
    expect(mover.filesOn(3, ref)).toEqual([expect.stringContaining("-stray/")]);
  });

  test("repeats the move if a replica with the log is the last in the ISR", async () => {
    const { cluster, mover, ref } = await forgetMove([2, 3]);
    for (const id of [1, 3, 2]) await cluster.startBroker(id);
    await cluster.time.advance(500);
    expect(await cluster.at(2).read(ref)).toEqual(["a"]);
    expect(mover.filesOn(1, ref)).toEqual([]);
  });
});

test("with page-cache durability, a power loss after a move spares the old records", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const mover = new Mover(cluster);
  const configs = { "sordini.durability": "page-cache" };
  const { topicId } = await cluster.topic("flights", { partitions: 4, replicas: [1], configs });
  const refs = [0, 1, 2, 3].map((partition) => ({ topicId, partition }));
  for (const ref of refs) await mover.fill(ref, 192);
  for (const ref of refs) await mover.move(ref, [2]);
  cluster.losePower(2);
  await cluster.startBroker(2);
  await cluster.time.advance(50);
  expect(refs.map((ref) => mover.logOn(2, ref)?.logEnd)).toEqual([6, 6, 6, 6]);
});

test("a replica that only an earlier target wanted does not raise the minimum ISR", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const mover = new Mover(cluster);
  const configs = { "min.insync.replicas": "2" };
  const ref = await cluster.topic("flights", { replicas: [1], configs });
  cluster.killAndFence(3);
  mover.start(ref, [2, 3]);
  await cluster.time.until(() => cluster.state(ref).isr.includes(2));
  mover.start(ref, [3]);
  cluster.killAndFence(2);
  await cluster.time.advance(50);
  expect(await cluster.at(1).produce(ref, ["a"])).not.toHaveProperty("error");
});

test("a new target does not empty a replica that is about to rejoin the ISR", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const { controller, time } = cluster;
  const mover = new Mover(cluster);
  const ref = await cluster.topic("flights", { replicas: [1] });
  // The partition leaves so many brokers that it may have forgotten a removal of broker 2.
  const formerReplicas = Array.from({ length: 16 }, (_, index) => 10 + index);
  commitChange(cluster, ref, { replicas: [1, ...formerReplicas] });
  commitChange(cluster, ref, { replicas: [1], leaderEpoch: 1 });
  await time.advance(50);
  await mover.fill(ref, 512);
  mover.setRate(256);
  cluster.killAndFence(3);
  mover.start(ref, [2, 3]);
  await time.until(() => cluster.state(ref).isr.includes(2), 60_000);
  mover.start(ref, [3]);
  await time.advance(50);

  // The leader proposes broker 2 again before that broker learns of the new target.
  controller.pauseMetadata(2);
  controller.alterPartitions = "hold";
  commitChange(cluster, ref, { isr: [1] });
  mover.start(ref, [2, 3]);
  const { partitionEpoch } = cluster.state(ref);
  const proposal = () =>
    controller.proposals.find(({ changes }) => changes[0]?.partitionEpoch === partitionEpoch);
  await time.until(() => proposal() !== undefined, 60_000);
  cluster.kill(1);
  controller.resumeMetadata();
  await time.advance(50);
  controller.run(proposal()!);
  controller.fence(1);
  await time.advance(50);
  expect(await cluster.at(2).read(ref)).toHaveLength(16);
});

function commitChange(cluster: TestCluster, ref: PartitionRef, change: Partial<PartitionState>) {
  const { removals: _, ...state } = cluster.state(ref);
  const partitionEpoch = state.partitionEpoch + 1;
  cluster.controller.commit([
    { kind: "partitionReassigned", v: 1, ...state, ...change, partitionEpoch },
  ]);
}

function restartController({ network }: TestCluster, records: readonly MetadataRecord[]) {
  const controller = new ScriptedController();
  controller.commit(records);
  for (const id of network.controllers.keys()) network.controllers.set(id, controller);
  return controller;
}
