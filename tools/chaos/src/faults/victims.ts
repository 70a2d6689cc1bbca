import type { PartitionDescription } from "@sordini/client";
import type { Chance } from "@sordini/toolkit/chance";
import type { FaultContext } from "./fault.ts";

export const roles = ["leader", "follower", "controller", "random"] as const;
type Role = (typeof roles)[number];

export interface Victim {
  readonly nodeId: number;
  /** The role for which the node was chosen, such as "a leader". */
  readonly chosenAs: string;
}

/** Picks a node that no other fault targets, in the given role or else in a random one. */
export function pickVictim(
  context: FaultContext,
  chance: Chance,
  role: Role = chance.pick(roles),
): Victim {
  const { leader, isr } = chance.pick(context.partitions);
  const candidates = {
    leader: leader === null ? [] : [leader],
    follower: isr.filter((nodeId) => nodeId !== leader),
    controller: [context.controllerId],
    random: [],
  }[role].filter((nodeId) => context.freeNodeIds.includes(nodeId));
  // Another fault may already target the only node in that role.
  if (candidates.length === 0) return { nodeId: chance.pick(context.freeNodeIds), chosenAs: "any" };
  return { nodeId: chance.pick(candidates), chosenAs: role === "controller" ? role : `a ${role}` };
}

/** Returns the partitions that `nodeIds` lead or, if they lead none, those that they follow. */
export function affectedBy(
  nodeIds: readonly number[],
  partitions: readonly PartitionDescription[],
): readonly number[] {
  const led = partitions.filter(({ leader }) => leader !== null && nodeIds.includes(leader));
  const held = partitions.filter(({ isr }) => isr.some((nodeId) => nodeIds.includes(nodeId)));
  return (led.length > 0 ? led : held).map(({ partition }) => partition);
}

/** Formats node ids as "node 2" or "nodes 1, 2 and 3". */
export function nodeNames(nodeIds: readonly number[]): string {
  if (nodeIds.length === 1) return `node ${nodeIds[0]}`;
  return `nodes ${nodeIds.slice(0, -1).join(", ")} and ${nodeIds.at(-1)}`;
}
