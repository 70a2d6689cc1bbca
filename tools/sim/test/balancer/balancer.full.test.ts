import type { Action } from "@sordini/broker";
import { expect, test } from "vitest";
import type { SimNode } from "../../src/cluster/sim-node.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { BalancedCluster } from "./balanced-cluster.ts";

const options = { timeout: 60_000 };
const evenReplicas = [6, 6, 6, 6, 6];
const evenLeaders = [2, 2, 2, 2, 2];

/** Returns three full and two empty brokers. The balancer moves two partitions at a time. */
async function grownCluster(): Promise<BalancedCluster> {
  const small = await BalancedCluster.withBrokers(3);
  await small.configure("max.concurrent.moves", 2);
  await small.start(4, 5);
  return small;
}

test("a run evens out a cluster that has grown from three brokers to five", options, async () => {
  const small = await grownCluster();
  small.startLoad();
  await small.pass(6_000);
  expect(small.moved.size).toBe(0);
  const plan = await small.plan();
  expect(plan.bytes).toBeGreaterThan(0);
  expect(plan.brokers.map(({ after }) => after.replicas)).toEqual(evenReplicas);

  await small.setBalancing(true);
  await small.until(() => !small.isBalancing);
  expect(small.replicaCounts).toEqual(evenReplicas);
  expect(small.leaderCounts).toEqual(evenLeaders);
  expect(small.movingMax).toBe(2);
  for (const { partition, to } of plan.moves) {
    expect(small.partitions[partition]?.replicas).toEqual(to);
  }
  expect(await small.plan()).toMatchObject({ moves: [], obstacles: [] });
});

test("a run survives the death of the controller and of a target", options, async () => {
  const small = await grownCluster();
  await small.setBalancing(true);
  await small.until(() => small.moving.some((each) => each.reassignment?.adding.includes(5)));
  small.cluster.kill(small.cluster.active as SimNode);
  await small.kill(5);
  await small.pass(3_000);
  expect(small.isBalancing).toBe(true);
  expect((await small.plan()).obstacles.join()).toContain("Balancing waits for broker 5");

  await small.start(5);
  await small.until(() => !small.isBalancing);
  expect(small.replicaCounts).toEqual(evenReplicas);
  expect(small.leaderCounts).toEqual(evenLeaders);
});

// A run that reused the empty plan of its predecessor would never end.
test("a run that starts just as another one ends also ends", options, async () => {
  const small = await BalancedCluster.withBrokers(3);
  await small.setBalancing(true);
  await small.until(() => small.isBalancing);
  await small.until(() => !small.isBalancing);
  await small.setBalancing(true);
  await small.pass(1_000);
  expect(small.isBalancing).toBe(false);
});

test.each(["run", "drain"])("a cancelled %s starts no further moves", options, async (kind) => {
  const small = await grownCluster();
  await (kind === "run" ? small.setBalancing(true) : small.setMode(3, "draining"));
  await small.until(() => small.moving.length > 0);
  await (kind === "run" ? small.setBalancing(false) : small.setMode(3, "active"));
  const startedCount = small.moved.size;
  await small.pass(3_000);
  expect(small.moving).toEqual([]);
  expect(small.moved.size).toBe(startedCount);
  expect(startedCount).toBeLessThan(6);
});

test("O12: a drain under load ends, and leaves the leaders even", options, async () => {
  const small = await BalancedCluster.withBrokers(5);
  const recorder = small.startLoad();
  await small.pass(1_000);
  const acknowledged = recorder.acknowledged;
  await small.setMode(4, "draining");
  await small.setMode(5, "draining");
  await small.until(() => small.replicaCounts.join() === "10,10,10,0,0");
  await small.pass(500);
  expect(small.leaderCounts.slice(0, 3).sort((a, b) => a - b)).toEqual([3, 3, 4]);
  expect(recorder.acknowledged).toBeGreaterThan(acknowledged);
});

test(
  "O13: a dead broker can be drained, and a move that cannot end says why",
  options,
  async () => {
    const small = await BalancedCluster.withBrokers(3);
    await small.configure("dead.broker.timeout.ms", 3_000);
    await small.start(4);
    await small.kill(3);
    await small.setMode(3, "draining");
    await small.until(() => small.moving.length > 0);
    await small.kill(4);
    expect((await small.plan(3)).obstacles).toEqual([
      expect.stringContaining("cannot finish moving: the target, broker 4, is down"),
    ]);

    await small.start(5);
    await small.until(() => small.replicaCounts.join() === "10,10,0,0,10");
    expect(await small.plan(3)).toMatchObject({ moves: [], obstacles: [] });
  },
);

test("moves that wait for a dead replica do not hold up the others", options, async () => {
  const small = await grownCluster();
  for (const brokerId of [2, 3]) await small.kill(brokerId);
  await small.setMode(1, "draining");
  await small.until(() => small.partitions.every(({ isr }) => isr.length === 2));
  expect(small.moving.length).toBe(10);
});

test("a drain leaves an operator's move alone, even if it is stuck", options, async () => {
  const small = await grownCluster();
  await small.configure("dead.broker.timeout.ms", 1_000);
  await small.kill(5);
  const partitions = [{ topic: permanentTopic, partition: 0, replicas: [5, 2, 3] }];
  const command = { partitions, allowReplicationFactorChange: false, validateOnly: false };
  await small.call((api, context) =>
    api.alterReassignments({ kind: "alterReassignments", ...command }, context),
  );
  await small.setMode(3, "draining");
  await small.until(() => small.replicaCounts[2] === 1);
  await small.pass(2_000);
  expect(small.moving).toMatchObject([{ partition: 0, replicas: [5, 2, 3, 1] }]);
  expect((await small.plan(3)).obstacles.join()).toContain("a move that an operator started");
});

test("auto mode fills new brokers, ignores restarts and replaces a dead one", options, async () => {
  const small = await grownCluster();
  await small.configure("dead.broker.timeout.ms", 4_000);
  await small.configure("mode", "auto");
  await small.until(() => small.moved.size > 0 && !small.isBalancing);
  expect(small.replicaCounts).toEqual(evenReplicas);
  expect(small.leaderCounts).toEqual(evenLeaders);

  const assignments = () => small.partitions.map(({ replicas }) => replicas);
  const balanced = assignments();
  for (const brokerId of [2, 3, 4]) {
    await small.kill(brokerId);
    await small.pass(2_000);
    await small.start(brokerId);
    await small.until(() => small.partitions.every(({ isr }) => isr.length === 3));
  }
  await small.kill(5);
  await small.pass(3_500);
  expect(assignments()).toEqual(balanced);

  await small.until(() => small.replicaCounts[4] === 0);
  expect(small.partitions.map(({ isr }) => isr.length)).toEqual(Array(10).fill(3));
});

test("a new controller soon knows that a target is too full", options, async () => {
  const small = await grownCluster();
  small.cluster.node(4).disk.files.free = 2 ** 30;
  small.cluster.kill(small.cluster.active as SimNode);
  await small.until(() => small.cluster.active !== undefined);
  await small.pass(1_000);
  const partitions = [{ topic: permanentTopic, partition: 0, replicas: [1, 2, 4] }];
  const command = { partitions, allowReplicationFactorChange: false, validateOnly: false };
  const { results } = await small.call((api, context) =>
    api.alterReassignments({ kind: "alterReassignments", ...command }, context),
  );
  expect(results).toMatchObject([{ message: expect.stringContaining("it has 1024 MiB free") }]);
});

test("a dry run needs Describe on the cluster, and hides other topics", options, async () => {
  let allows: (action: Action) => boolean = () => true;
  const authorize = (_: unknown, action: Action) => allows(action);
  const small = await BalancedCluster.withBrokers(4, {
    authorizer: { authorize, authorizeAny: () => true },
  });
  const { moves } = await small.plan(4);
  expect(moves.length).toBeGreaterThan(0);
  await expect(small.plan(9)).rejects.toThrow("Broker 9 is not registered");
  allows = ({ resource }) => resource.type === "cluster";
  expect(await small.plan(4)).toMatchObject({ moves: [], omittedCount: moves.length });
  allows = () => false;
  await expect(small.plan(4)).rejects.toThrow("lacks the describe permission on cluster");
});
