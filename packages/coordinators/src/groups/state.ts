import { PersistentMap } from "@sordini/metadata";
import type { GroupState as ExistingGroupState } from "@sordini/model";
import type { ConsumerGroup } from "./consumer/group.ts";
import { type ClassicGroup, emptyImage, hasOffsets, type Image } from "./image.ts";
import {
  asClassic,
  emptyMembership,
  type LiveGroup,
  type ClassicMembership,
} from "./live-group.ts";

/** The complete state of the group coordinator for one partition of `__consumer_offsets`. */
export interface CoordinatorState {
  /** The state that the log describes. */
  readonly image: Image;
  /** The in-memory state of each group that has a deadline. */
  readonly liveGroups: PersistentMap<string, LiveGroup>;
}

export const emptyState: CoordinatorState = {
  image: emptyImage,
  liveGroups: PersistentMap.empty(),
};

/** Returns the ids of all groups that have metadata or offsets in the image. */
export function groupIdsOf({ groups, offsets, pending }: Image): readonly string[] {
  return [...new Set([...groups.keys(), ...offsets.keys(), ...pending.byGroup.keys()])];
}

/** Returns the current members of a classic group. It is empty for any other group. */
export function membershipOf({ liveGroups }: StateView, groupId: string): ClassicMembership {
  return asClassic(liveGroups.get(groupId) ?? emptyMembership);
}

/** Returns whether the member currently belongs to the group, whichever protocol it uses. */
export function isMember(
  state: CoordinatorState,
  { groupId, memberId }: { readonly groupId: string; readonly memberId: string },
): boolean {
  const group = state.image.groups.get(groupId);
  switch (group?.type) {
    case "consumer":
    case "share":
      return group.members.has(memberId);
    case "classic":
    case undefined:
      return membershipOf(state, groupId).members.has(memberId);
  }
}

/** A group that does not exist is "Dead". */
export type GroupState = ExistingGroupState | "Dead";

interface StateView {
  readonly image: Image;
  readonly liveGroups: Pick<CoordinatorState["liveGroups"], "get">;
}

/** Returns the state that ListGroups and DescribeGroups report for the group. */
export function stateOf(state: StateView, groupId: string): GroupState {
  const group = state.image.groups.get(groupId);
  switch (group?.type) {
    case "consumer":
      return stateOfConsumerGroup(group);
    case "share":
      return group.members.size === 0 ? "Empty" : "Stable";
    case "classic":
    case undefined:
      return stateOfClassicGroup(state, groupId, group);
  }
}

function stateOfClassicGroup(
  state: StateView,
  groupId: string,
  group: ClassicGroup | undefined,
): GroupState {
  const { round, pendingIds, expiryCheckAt } = membershipOf(state, groupId);
  if (round?.kind === "join") return "PreparingRebalance";
  if (group === undefined) {
    const exists = hasOffsets(state.image, groupId) || pendingIds.size > 0 || expiryCheckAt > 0;
    return exists ? "Empty" : "Dead";
  }
  if (group.members.size === 0) return "Empty";
  return group.settledAt === -1 ? "CompletingRebalance" : "Stable";
}

function stateOfConsumerGroup({ members, assignments, epoch }: ConsumerGroup): GroupState {
  if (members.size === 0) return "Empty";
  const isReconciled = members.keys().every((memberId) => {
    const current = assignments.get(memberId);
    return current?.state === "stable" && current.epoch === epoch;
  });
  return isReconciled ? "Stable" : "Reconciling";
}
