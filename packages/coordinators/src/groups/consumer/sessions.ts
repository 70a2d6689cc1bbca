import type { Millis } from "@sordini/base";
import type { PersistentMap } from "@sordini/metadata";
import type { Draft } from "../draft.ts";
import { setPreference } from "./preferences.ts";
import { mustReconcile } from "./reconcile.ts";
import { sessionTimeoutMsOf, takeOverSessionMsOf } from "./timeouts.ts";

/** Renews the member's session, and starts its rebalance timeout if it has a step to complete. */
export function renewSession(
  draft: Draft,
  memberId: string,
  timeoutMsOf = sessionTimeoutMsOf,
): void {
  const { sessions, now, consumerGroup } = draft;
  const { deadlines, rebalanceDeadlines } = sessions;
  const member = consumerGroup?.members.get(memberId);
  const { sessionTimeoutMs = timeoutMsOf(draft) } = member?.classicMemberMetadata ?? {};
  const deadline = now + sessionTimeoutMs;
  const mustAct = consumerGroup !== undefined && mustReconcile(consumerGroup, memberId);
  const actBy = rebalanceDeadlines.get(memberId) ?? now + (member?.rebalanceTimeoutMs ?? 0);
  draft.setLive({
    ...sessions,
    deadlines: deadlines.set(memberId, deadline),
    rebalanceDeadlines: mustAct
      ? rebalanceDeadlines.set(memberId, actBy)
      : rebalanceDeadlines.delete(memberId),
    wakeAt: Math.min(sessions.wakeAt, deadline, mustAct ? actBy : deadline),
  });
}

/** Drops the deadlines and the preferred partitions of a member that has been removed. */
export function endSession(draft: Draft, memberId: string): void {
  setPreference(draft, memberId, []);
  const { sessions } = draft;
  draft.setLive({
    ...sessions,
    deadlines: sessions.deadlines.delete(memberId),
    rebalanceDeadlines: sessions.rebalanceDeadlines.delete(memberId),
  });
}

/**
 * Returns the members whose session or rebalance timeout has expired. It first starts a session for
 * each member that has none, which is the case after `rebuild`.
 */
export function expiredMembers(draft: Draft): readonly string[] {
  const members = draft.consumerGroup?.members.keys() ?? [];
  const known = draft.sessions.deadlines;
  for (const memberId of members) if (!known.has(memberId)) inheritSession(draft, memberId);
  const { deadlines, rebalanceDeadlines } = draft.sessions;
  const hasExpired = (times: PersistentMap<string, Millis>, memberId: string) =>
    (times.get(memberId) ?? Infinity) <= draft.now;
  return members.filter((id) => hasExpired(deadlines, id) || hasExpired(rebalanceDeadlines, id));
}

/**
 * A copartitioned member, such as a Streams instance, is normally removed when its connection
 * closes, which a new coordinator cannot have seen. It gets a shorter first session, unless it is
 * static, since those keep their partitions through a restart.
 */
function inheritSession(draft: Draft, memberId: string): void {
  const member = draft.consumerGroup?.members.get(memberId);
  const isShort = member?.serverAssignor === "copartitioned" && member.instanceId === null;
  renewSession(draft, memberId, isShort ? takeOverSessionMsOf : sessionTimeoutMsOf);
}
