import type { Chance } from "@sordini/sim";
import type { Way } from "../network/network.ts";
import type { FaultKind, Stage } from "./fault.ts";
import { FaultMissed, untilItBites } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";
import { allWays, type ChosenWays } from "./ways.ts";

const shapes = ["isolated", "outbound", "inbound", "pair", "one way", "all links"] as const;

/**
 * Blocks links in one or both directions (F5, F6). When only a pair of nodes is separated, both
 * still reach the third, so a leader may lose a follower but keep its controller, or vice versa.
 */
export const partition: FaultKind = {
  name: "partition",
  what: "block links, one way or both, for a node, a pair or all nodes",
  reach: "links",
  holdMs: { min: 500, max: 15_000 },
  needs: ["procfs"],
  aim(stage, chance) {
    const { nodeId } = pickVictim({ ...stage, freeNodeIds: aliveNodeIds(stage) }, chance);
    const { ways, text } = pickCut(stage, { nodeId, chance });
    const { network } = stage;
    const held = (): number => {
      const { heldBytes, heldConnections } = network.trafficOf(ways);
      return heldBytes + heldConnections;
    };
    const before = held();
    return {
      text,
      nodeIds: [],
      affected: affectedBy([nodeId], stage.partitions),
      inject() {
        for (const way of ways) network.link(way).set({ isCut: true });
        return Promise.resolve();
      },
      async heal() {
        const count = await untilItBites(before, held);
        for (const way of ways) network.link(way).set({});
        if (count === 0) throw new FaultMissed(`no traffic was blocked: ${text}`);
        return `${count} bytes and connections were blocked`;
      },
    };
  },
};

interface Centre {
  readonly nodeId: number;
  readonly chance: Chance;
}

function pickCut(stage: Stage, { nodeId, chance }: Centre): ChosenWays {
  const all = allWays(stage);
  const outward = all.filter(({ from }) => from === nodeId);
  const inward = all.filter(({ to }) => to === nodeId);
  const others = aliveNodeIds(stage).filter((other) => other !== nodeId);
  const other = others.length > 0 ? chance.pick(others) : chance.pick(outward).to;
  const there: Way = { from: nodeId, to: other };
  const back: Way = { from: other, to: nodeId };
  switch (chance.pick(shapes)) {
    case "isolated":
      return { ways: [...outward, ...inward], text: `isolate node ${nodeId}` };
    case "outbound":
      return { ways: outward, text: `block all traffic from node ${nodeId}` };
    case "inbound":
      return { ways: inward, text: `block all traffic to node ${nodeId}` };
    case "pair":
      return { ways: [there, back], text: `block traffic between nodes ${nodeId} and ${other}` };
    case "one way":
      return { ways: [there], text: `block traffic from node ${nodeId} to node ${other}` };
    case "all links":
      return { ways: all, text: "isolate every node" };
  }
}

/** Returns the nodes that no other fault targets. Stopped nodes send no traffic to block. */
function aliveNodeIds({ freeNodeIds, cluster }: Stage): readonly number[] {
  return freeNodeIds.length > 0 ? freeNodeIds : cluster.nodes.map(({ nodeId }) => nodeId);
}
