import { PersistentMap } from "@sordini/metadata";
import type { ConsumerGroup } from "./consumer/group.ts";
import { emptyImage, type Image } from "./image.ts";
import { emptyRoster, type Roster } from "./roster.ts";

/**
 * All that a coordinator decides upon. A plan changes both halves at once, but only the records are
 * sure to come true: a roster must be right, or mend itself, whatever became of them.
 */
export interface CoordinatorState {
  /** What the log says. */
  readonly image: Image;
  /**
   * By group, what is known besides: who was heard from, who waits for whom. It is gone with the
   * coordinator, and `takeOver` begins it anew from the image. Absent: nobody is here.
   */
  readonly rosters: PersistentMap<string, Roster>;
}

export const emptyState: CoordinatorState = { image: emptyImage, rosters: PersistentMap.empty() };

/** Whether the group counts it among its members at this moment, whichever protocol it speaks. */
export function isMember(
  { image, rosters }: CoordinatorState,
  { groupId, memberId }: { readonly groupId: string; readonly memberId: string },
): boolean {
  const keepers = [rosters.get(groupId), image.consumerGroups.get(groupId)];
  return keepers.some((keeper) => keeper?.members.has(memberId) === true);
}

/** As Kafka names them. */
export type GroupState =
  | "Empty"
  | "PreparingRebalance"
  | "CompletingRebalance"
  | "Stable"
  /** Members of a consumer group have yet to let go of something, or to get it. */
  | "Reconciling"
  /** There is no such group. */
  | "Dead";

interface Known {
  readonly image: Image;
  readonly rosters: Pick<CoordinatorState["rosters"], "get">;
}

export function stateOf({ image, rosters }: Known, groupId: string): GroupState {
  const consumerGroup = image.consumerGroups.get(groupId);
  if (consumerGroup !== undefined) return stateOfConsumerGroup(consumerGroup);
  const group = image.groups.get(groupId);
  const { round, promised, expiryCheckAt } = rosters.get(groupId) ?? emptyRoster;
  if (round?.kind === "join") return "PreparingRebalance";
  if (group === undefined) {
    const exists = image.offsets.has(groupId) || promised.size > 0 || expiryCheckAt > 0;
    return exists ? "Empty" : "Dead";
  }
  if (group.members.size === 0) return "Empty";
  return group.settledAt === -1 ? "CompletingRebalance" : "Stable";
}

function stateOfConsumerGroup({ members, parts, epoch }: ConsumerGroup): GroupState {
  if (members.size === 0) return "Empty";
  const isFollowed = members.keys().every((memberId) => {
    const part = parts.get(memberId);
    return part?.state === "stable" && part.epoch === epoch;
  });
  return isFollowed ? "Stable" : "Reconciling";
}
