import type { Cluster } from "@sordini/testing";
import { normalConditions } from "@sordini/testing/proxies";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import type { ClusterView } from "../../src/cluster/cluster-view.ts";
import { faultKinds } from "../../src/faults/catalogue.ts";
import type { FaultContext } from "../../src/faults/fault.ts";
import { affectedBy, pickVictim } from "../../src/faults/victims.ts";
import { Network } from "../../src/network/network.ts";

const nodeIds = [1, 2, 3];

function partition(number: number, leader: number) {
  return {
    partition: number,
    leader,
    leaderEpoch: 1,
    replicas: nodeIds,
    isr: nodeIds,
    adding: [],
    removing: [],
    elr: [],
    lastKnownElr: [],
  };
}

/** Returns three stub nodes. Node 1 leads partition 0, and node 2 leads partition 1. */
function context(changes: Partial<FaultContext> = {}): FaultContext {
  const nodes = nodeIds.map((nodeId) => ({ nodeId }));
  const cluster = { nodes, node: (nodeId: number) => nodes[nodeId - 1] } as unknown as Cluster;
  return {
    cluster,
    network: new Network(),
    disks: new Map(),
    system: {} as FaultContext["system"],
    view: {} as ClusterView,
    partitions: [partition(0, 1), partition(1, 2)],
    controllerId: 3,
    freeNodeIds: nodeIds,
    ...changes,
  };
}

test.each(faultKinds)("$name: preparing is deterministic and injects nothing", (kind) => {
  for (let seed = 0; seed < 20; seed++) {
    const environment = context();
    const { text, nodeIds: taken, affected } = kind.prepare(environment, new Chance(seed));
    expect(kind.prepare(context(), new Chance(seed))).toMatchObject({
      text,
      nodeIds: taken,
      affected,
    });
    expect(text).not.toBe("");
    expect(affected.length).toBeGreaterThan(0);
    expect(taken.length > 0).toBe(kind.scope !== "links");
    for (const from of nodeIds) {
      for (const to of nodeIds)
        expect(environment.network.link({ from, to }).conditions).toBe(normalConditions);
    }
  }
});

test.each(faultKinds.filter(({ scope }) => scope === "node"))(
  "$name avoids nodes that another fault targets",
  (kind) => {
    for (let seed = 0; seed < 20; seed++) {
      const environment = context({ freeNodeIds: [2] });
      expect(kind.prepare(environment, new Chance(seed)).nodeIds).toEqual([2]);
    }
  },
);

test("victims are picked from every role", () => {
  const roles = new Set<string>();
  for (let seed = 0; seed < 50; seed++) {
    const { nodeId, chosenAs } = pickVictim(context(), new Chance(seed));
    roles.add(chosenAs === "any" ? chosenAs : `${chosenAs} ${nodeId}`);
  }
  expect([...roles].toSorted()).toEqual([
    "a follower 1",
    "a follower 2",
    "a follower 3",
    "a leader 1",
    "a leader 2",
    "any",
    "controller 3",
  ]);
});

test("a fault affects the partitions that a node leads, or else those that it follows", () => {
  const { partitions } = context();
  expect(affectedBy([1], partitions)).toEqual([0]);
  expect(affectedBy([1, 2], partitions)).toEqual([0, 1]);
  expect(affectedBy([3], partitions)).toEqual([0, 1]);
});

test("the end of one fault leaves the others on its link in effect", () => {
  const network = new Network();
  const direction = { from: 1, to: 2 };
  const link = network.link(direction);
  const endLatency = network.impose([direction], { delayMs: 100 });
  const endBlock = network.impose([direction], { isBlocked: true });
  expect(link.conditions).toMatchObject({ delayMs: 100, isBlocked: true });
  endLatency();
  expect(link.conditions).toMatchObject({ delayMs: 0, isBlocked: true });
  endBlock();
  expect(link.conditions).toEqual(normalConditions);
});
