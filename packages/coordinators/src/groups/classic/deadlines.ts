import type { Draft } from "../draft.ts";
import { withRound } from "../live-group.ts";
import { beginRebalance, completeIfAllJoined, removeMember, endJoinRound } from "./rebalance.ts";

/**
 * Handles the expired sessions, pending member ids and rebalance deadlines of a classic group. This
 * guarantees that every waiting JoinGroup and SyncGroup eventually gets a response (L5).
 */
export function expireClassicDeadlines(draft: Draft): void {
  expireSessions(draft);
  endRound(draft);
  if (hasLostMembers(draft)) beginRebalance(draft);
  completeIfAllJoined(draft);
}

function expireSessions(draft: Draft): void {
  const { members, pendingIds } = draft.membership;
  const expired = members.values().filter(({ deadline }) => deadline <= draft.now);
  for (const { memberId } of expired) removeMember(draft, memberId, "sessionExpired");
  const unused = [...pendingIds].filter(([, until]) => until <= draft.now);
  const left = unused.reduce((ids, [memberId]) => ids.delete(memberId), pendingIds);
  draft.setLive({ ...draft.membership, pendingIds: left });
}

function endRound(draft: Draft): void {
  const { round } = draft.membership;
  if (round === null || round.deadline > draft.now) return;
  if (round.kind === "join") {
    endJoinRound(draft, round);
    return;
  }
  for (const memberId of round.missing.keys()) removeMember(draft, memberId, "missedSync");
  // If there is no assignment yet, the leader was among the missing members.
  if (draft.group?.settledAt === -1) beginRebalance(draft);
  else draft.setLive(withRound(draft.membership, null));
}

/** Returns whether the current generation includes a member that has since been removed. */
function hasLostMembers({ group, membership }: Draft): boolean {
  const members = [...(group?.members.keys() ?? [])];
  return members.some((memberId) => !membership.members.has(memberId));
}
