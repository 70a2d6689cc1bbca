import type { Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import { syncRound } from "./classic/rebalance.ts";
import type { PlanContext } from "./draft.ts";
import { type ClassicGroup, hasOffsets, type Image } from "./image.ts";
import {
  asConsumer,
  emptyMembership,
  type LiveGroup,
  type ClassicMembership,
  withMember,
  withRound,
} from "./live-group.ts";
import type { CoordinatorState } from "./state.ts";

type RebuildContext = Pick<PlanContext, "now" | "settings">;

/**
 * Rebuilds the live state of the groups from the image alone. A new coordinator calls it for all
 * groups, and a running coordinator calls it for a group whose records failed to commit. Every
 * member gets a full session timeout, because the interruption was not the member's fault.
 */
export function rebuild(
  { image, liveGroups }: CoordinatorState,
  groupIds: readonly string[],
  context: RebuildContext,
): CoordinatorState {
  let kept = liveGroups;
  const rebuilt: [string, LiveGroup][] = [];
  for (const groupId of groupIds) {
    const exists = image.groups.has(groupId) || hasOffsets(image, groupId);
    if (exists) rebuilt.push([groupId, rebuildGroup(image, groupId, context)]);
    else kept = kept.delete(groupId);
  }
  return { image, liveGroups: kept.setAll(rebuilt) };
}

function rebuildGroup(image: Image, groupId: string, { now, settings }: RebuildContext): LiveGroup {
  const group = image.groups.get(groupId);
  const expiryCheckAt = now + settings.offsetsRetentionCheckIntervalMs;
  const idle = { ...emptyMembership, expiryCheckAt, wakeAt: expiryCheckAt };
  switch (group?.type) {
    case "consumer":
    case "share":
      // The immediate wake starts the members' sessions and catches up with topic changes.
      return { ...asConsumer(idle), wakeAt: now };
    case "classic":
      return group.members.size === 0 ? idle : rebuildMembers(group, now);
    case undefined:
      return idle;
  }
}

function rebuildMembers(group: ClassicGroup, now: Millis): ClassicMembership {
  const { protocolType, protocol, members, settledAt } = group;
  let membership: ClassicMembership = { ...emptyMembership, protocolType };
  for (const { subscription, assignment: _, ...member } of members.values()) {
    const protocols = [{ name: protocol ?? "", metadata: subscription }];
    const deadline = now + member.sessionTimeoutMs;
    membership = withMember(membership, { ...member, protocols, deadline });
  }
  if (settledAt !== -1) return membership;
  // The leader has not sent an assignment yet, so every member still has to send SyncGroup.
  const entries = [...members.keys()].map((memberId) => [memberId, true] as const);
  const missing = PersistentMap.empty<string, true>().setAll(entries);
  return withRound(membership, syncRound({ now, membership }, missing));
}
