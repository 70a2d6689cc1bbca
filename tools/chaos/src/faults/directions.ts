import type { Chance } from "@sordini/toolkit/chance";
import type { Direction } from "../network/network.ts";
import type { FaultContext } from "./fault.ts";

/** Returns every ordered pair of distinct nodes. */
export function allDirections(context: FaultContext): Direction[] {
  const nodeIds = context.cluster.nodes.map(({ nodeId }) => nodeId);
  return nodeIds.flatMap((from) => nodeIds.filter((to) => to !== from).map((to) => ({ from, to })));
}

export interface ChosenDirections {
  readonly directions: readonly Direction[];
  /** A description such as "between all nodes" or "to and from node 2". */
  readonly text: string;
}

/** Picks either all links, or the links to and from one node. */
export function pickDirections(context: FaultContext, chance: Chance): ChosenDirections {
  const directions = allDirections(context);
  if (chance.between(0, 1) === 0) return { directions, text: "between all nodes" };
  const { nodeId } = chance.pick(context.cluster.nodes);
  const own = directions.filter(({ from, to }) => from === nodeId || to === nodeId);
  return { directions: own, text: `to and from node ${nodeId}` };
}
