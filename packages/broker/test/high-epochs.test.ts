import { describe, expect, test } from "vitest";
import { assignmentOf } from "../src/lifecycle/change-role.ts";
import { TestCluster } from "./cluster.ts";
import { raiseEpochs, restartWithRaisedEpochs } from "./epoch-jumps.ts";
import { Mover } from "./moving-cluster.ts";

// Each of these tests would end differently after a quorum recovery, which also raises the epochs.

describe.each([10, 10_000])("after %i elections and broker registrations", (count) => {
  test("an in-sync replica that has not created its log yet leads", async () => {
    const cluster = await TestCluster.start([1, 2]);
    for (const id of [2, 1]) await cluster.shutdown(id);
    await cluster.time.advance(10);
    const ref = { topicId: "AAAAAAAAAAAAAAAAAAAAAg", partition: 0 };
    const leadership = { isr: [1], leader: -1, leaderEpoch: 1, partitionEpoch: 1 };
    cluster.controller.commit([
      { kind: "topic", v: 1, topicId: ref.topicId, name: "flights", internal: false },
      { kind: "partition", v: 1, ...ref, replicas: [1, 2], ...leadership },
    ]);
    raiseEpochs(cluster, count);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(await cluster.at(1).produce(ref, ["a"])).not.toHaveProperty("error");
    expect(cluster.log.lines.filter(({ level }) => level === "warn")).toEqual([]);
  });

  test("a replica that was removed while its broker was down is deleted", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const mover = new Mover(cluster);
    const ref = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(ref, ["a"]);
    cluster.killAndFence(2);
    await mover.move(ref, [1]);
    await restartWithRaisedEpochs(cluster, count);
    await cluster.startBroker(2);
    await cluster.time.advance(3_000);
    expect(mover.filesOn(2, ref)).toEqual([]);
  });

  test("a follower has no reason to quarantine an uncommitted tail", async () => {
    const cluster = await TestCluster.start([1]);
    const ref = await cluster.topic("flights", { replicas: [1] });
    await restartWithRaisedEpochs(cluster, count);
    expect(assignmentOf(cluster.state(ref)).losses?.recoveryEpoch).toBe(0);
  });
});
