import { type PartitionState, topicByName } from "@sordini/metadata";
import { logDirectoryName } from "@sordini/storage";
import { describe, expect, test } from "vitest";
import { CorruptionBudget } from "../../src/faults/corruption-budget.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

async function begin(...shape: Parameters<typeof SmallCluster.started>) {
  const small = await SmallCluster.started(...shape);
  const { cluster } = small;
  const nodes = (ids: readonly number[]) => ids.map((id) => cluster.node(id));
  return {
    small,
    cluster,
    budget: new CorruptionBudget(cluster),
    controllers: nodes(cluster.controllerIds),
    brokers: nodes(cluster.brokerIds),
  };
}

type Node = Awaited<ReturnType<typeof begin>>["brokers"][number];

/** Restarts the node with an empty disk. */
function loseDisk({ cluster }: SmallCluster, node: Node): void {
  cluster.kill(node);
  node.disk.replace();
  node.start();
}

describe("corrupting Raft stores", () => {
  test("is limited to a minority of the voters, until they vote again", async () => {
    const { small, cluster, budget, controllers } = await begin();
    const [one, two] = controllers as [Node, Node, Node];
    expect(budget.areVotersIntact).toBe(true);
    expect(controllers.every((node) => budget.allowsRaft(node))).toBe(true);

    budget.spendRaft(one);
    cluster.kill(one);
    expect(budget.isRaftIntact(one.nodeId)).toBe(false);
    expect(budget.areVotersIntact).toBe(false);
    expect(budget.allowsRaft(one)).toBe(true);
    expect(budget.allowsRaft(two)).toBe(false);

    one.start();
    await small.until(() => budget.isRaftIntact(one.nodeId));
    expect(budget.areVotersIntact).toBe(true);
    expect(budget.allowsRaft(two)).toBe(true);
  });

  test("counts a controller that lost its disk until it is a voter again", async () => {
    const { small, budget, controllers } = await begin();
    const [one, two] = controllers as [Node, Node, Node];
    budget.spendRaft(one);
    loseDisk(small, one);
    await small.until(() => one.controller !== null);
    await small.world.run(small.world.nowMs + 5_000);
    expect(budget.isRaftIntact(one.nodeId)).toBe(false);
    expect(budget.allowsRaft(two)).toBe(false);
  });

  test("is never allowed for the only voter or for a broker", async () => {
    const { budget, controllers, brokers } = await begin({ controllers: 1 });
    expect(budget.allowsRaft(controllers[0] as Node)).toBe(false);
    expect(brokers.some((node) => budget.allowsRaft(node))).toBe(false);
  });
});

describe("corrupting logs", () => {
  test("leaves each partition an intact ISR member until the broker has recovered", async () => {
    const { small, cluster, budget, brokers, controllers } = await begin();
    const [one, two, three] = brokers as [Node, Node, Node];
    expect(brokers.every((node) => budget.allowsLogs(node))).toBe(true);
    expect(controllers.some((node) => budget.allowsLogs(node))).toBe(false);

    for (const node of [one, two]) {
      budget.spendLogs(node);
      cluster.kill(node);
    }
    expect(budget.allowsLogs(three)).toBe(false);
    expect(budget.allowsLogs(one)).toBe(true);

    for (const node of [one, two]) {
      node.disk.replace();
      node.start();
    }
    await small.until(() => budget.allowsLogs(three));
    expect(small.isr().some((id) => id !== three.nodeId)).toBe(true);
  });

  test("is not allowed for the last ISR member or with page-cache durability", async () => {
    const { small, cluster, budget, brokers } = await begin();
    const [one, two, three] = brokers as [Node, Node, Node];
    for (const node of [two, three]) cluster.kill(node);
    await small.until(() => small.isr().length === 1);
    expect(budget.allowsLogs(one)).toBe(false);
    expect(budget.allowsLogs(two)).toBe(true);

    const pageCache = await begin({ durability: "page-cache" });
    expect(pageCache.brokers.some((node) => pageCache.budget.allowsLogs(node))).toBe(false);
  });

  test("counts a discarded log as a faulty disk until its replica is in sync again", async () => {
    const { small, cluster, budget } = await begin({ controllers: 1, minInsync: 2 });
    const state = topicByName(cluster.image, permanentTopic)?.partitions.get(0) as PartitionState;
    const followers = state.replicas.filter((id) => id !== state.leader);
    const [corrupt, lost] = followers.map((id) => cluster.node(id)) as [Node, Node];
    await small.until(() => corrupt.logDirectory?.get(state) !== undefined);
    const leaderless = { ...state, leader: -1, isr: [lost.nodeId] };
    budget.spendLogs(lost);
    expect(budget.isUnavailable(leaderless)).toBe(false);

    budget.spendByte(corrupt, { path: `/logs/${logDirectoryName(state)}/0.log`, at: 0, wrong: 1 });
    corrupt.process?.run(() => corrupt.logDirectory?.get(state)?.integrity.markCorrupt("a test"));
    await small.until(() => !small.isr().includes(corrupt.nodeId));
    await small.until(() => corrupt.logDirectory?.corruptLogs().length === 0);
    expect(budget.isUnavailable(leaderless)).toBe(true);

    await small.until(() => small.isr().includes(corrupt.nodeId));
    expect(budget.isUnavailable(leaderless)).toBe(false);
  });

  test("exempts a partition whose last in-sync replica was lost", async () => {
    const { small, cluster, budget, brokers } = await begin();
    const partition = () => {
      const state = topicByName(cluster.image, permanentTopic)?.partitions.get(0);
      if (state === undefined) throw new Error("the partition is gone");
      return state;
    };
    const [one, two, three] = brokers as [Node, Node, Node];
    expect(budget.isUnavailable(partition())).toBe(false);
    for (const node of [two, three]) cluster.kill(node);
    const leads = () =>
      [...(one.broker?.replicas ?? [])].every(({ replica }) => replica.role === "leader");
    await small.until(() => small.isr().length === 1 && leads());
    budget.spendLogs(one);
    expect(budget.isUnavailable(partition())).toBe(false); // The broker still leads.
    loseDisk(small, one);
    await small.world.run(small.world.nowMs + 5_000);
    expect(small.isr()).toEqual([one.nodeId]);
    expect(budget.isUnavailable(partition())).toBe(true);
  });
});
