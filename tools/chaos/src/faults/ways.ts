import type { Chance } from "@sordini/sim";
import type { Way } from "../network/network.ts";
import type { Stage } from "./fault.ts";

/** Returns every ordered pair of distinct nodes. */
export function allWays(stage: Stage): Way[] {
  const nodeIds = stage.cluster.nodes.map(({ nodeId }) => nodeId);
  return nodeIds.flatMap((from) => nodeIds.filter((to) => to !== from).map((to) => ({ from, to })));
}

export interface ChosenWays {
  readonly ways: readonly Way[];
  /** A description such as "between all nodes" or "to and from node 2". */
  readonly text: string;
}

/** Picks either all links, or the links to and from one node. */
export function pickWays(stage: Stage, chance: Chance): ChosenWays {
  const ways = allWays(stage);
  if (chance.between(0, 1) === 0) return { ways, text: "between all nodes" };
  const { nodeId } = chance.pick(stage.cluster.nodes);
  const own = ways.filter(({ from, to }) => from === nodeId || to === nodeId);
  return { ways: own, text: `to and from node ${nodeId}` };
}
