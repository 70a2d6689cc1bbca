import type { Chance } from "@sordini/toolkit/chance";
import type { Direction } from "../network/network.ts";
import type { FaultKind, FaultContext } from "./fault.ts";
import { FaultMissed, waitForEffect } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";
import { allDirections, type ChosenDirections } from "./directions.ts";

const shapes = ["isolated", "outbound", "inbound", "pair", "one way", "all links"] as const;
type Shape = (typeof shapes)[number];

/**
 * Blocks links in one or both directions (F5, F6). When only a pair of nodes is separated, both
 * still reach the third, so a leader may lose a follower but keep its controller, or vice versa.
 */
export const partition: FaultKind = {
  name: "partition",
  description: "block links, one way or both, for a node, a pair or all nodes",
  scope: "links",
  holdMs: { min: 500, max: 15_000 },
  needs: ["procfs"],
  prepare: blocking(shapes),
};

/** Blocks one direction of one link, for long enough that the cluster has to route around it. */
export const oneWay: FaultKind = {
  name: "one-way",
  description: "block the traffic from one node to one other node",
  scope: "links",
  holdMs: { min: 5000, max: 15_000 },
  needs: ["procfs"],
  prepare: blocking(["one way"]),
};

function blocking(allowed: readonly Shape[]): FaultKind["prepare"] {
  return (context, chance) => {
    const { nodeId } = pickVictim({ ...context, freeNodeIds: aliveNodeIds(context) }, chance);
    const { directions, text } = pickPartition(context, { nodeId, chance, allowed });
    const { network } = context;
    const held = (): number => {
      const { heldBytes, heldConnections } = network.trafficOf(directions);
      return heldBytes + heldConnections;
    };
    const before = held();
    let lift: (() => void) | undefined;
    return {
      text,
      nodeIds: [],
      affected: affectedBy([nodeId], context.partitions),
      inject() {
        lift = network.impose(directions, { isBlocked: true });
        return Promise.resolve();
      },
      async heal() {
        const count = await waitForEffect(before, held);
        lift?.();
        if (count === 0) throw new FaultMissed(`no traffic was blocked: ${text}`);
        return `${count} bytes and connections were blocked`;
      },
    };
  };
}

interface PartitionTarget {
  readonly allowed: readonly Shape[];
  readonly nodeId: number;
  readonly chance: Chance;
}

function pickPartition(
  context: FaultContext,
  { nodeId, chance, allowed }: PartitionTarget,
): ChosenDirections {
  const all = allDirections(context);
  const outward = all.filter(({ from }) => from === nodeId);
  const inward = all.filter(({ to }) => to === nodeId);
  const others = aliveNodeIds(context).filter((other) => other !== nodeId);
  const other = others.length > 0 ? chance.pick(others) : chance.pick(outward).to;
  const forward: Direction = { from: nodeId, to: other };
  const reverse: Direction = { from: other, to: nodeId };
  switch (chance.pick(allowed)) {
    case "isolated":
      return { directions: [...outward, ...inward], text: `isolate node ${nodeId}` };
    case "outbound":
      return { directions: outward, text: `block all traffic from node ${nodeId}` };
    case "inbound":
      return { directions: inward, text: `block all traffic to node ${nodeId}` };
    case "pair":
      return {
        directions: [forward, reverse],
        text: `block traffic between nodes ${nodeId} and ${other}`,
      };
    case "one way":
      return { directions: [forward], text: `block traffic from node ${nodeId} to node ${other}` };
    case "all links":
      return { directions: all, text: "isolate every node" };
  }
}

/**
 * Returns the nodes that no other fault targets, because a stopped node has no traffic to block.
 */
function aliveNodeIds({ freeNodeIds, cluster }: FaultContext): readonly number[] {
  return freeNodeIds.length > 0 ? freeNodeIds : cluster.nodes.map(({ nodeId }) => nodeId);
}
