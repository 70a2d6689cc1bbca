import type { Millis } from "@sordini/base";
import type { PersistentMap } from "@sordini/metadata";
import type { Draft } from "../draft.ts";
import { hasTask } from "./reconcile.ts";
import { sessionTimeoutMsOf } from "./timeouts.ts";

/** The member was heard from. */
export function renewSession(draft: Draft, memberId: string): void {
  const { roster, now, consumerGroup } = draft;
  const { deadlines, tasks } = roster.sessions;
  const member = consumerGroup?.members.get(memberId);
  const { sessionTimeoutMs = sessionTimeoutMsOf(draft) } = member?.classicMemberMetadata ?? {};
  const deadline = now + sessionTimeoutMs;
  const isDue = consumerGroup !== undefined && hasTask(consumerGroup, memberId);
  const dueBy = tasks.get(memberId) ?? now + (member?.rebalanceTimeoutMs ?? 0);
  const sessions = {
    ...roster.sessions,
    deadlines: deadlines.set(memberId, deadline),
    tasks: isDue ? tasks.set(memberId, dueBy) : tasks.delete(memberId),
  };
  const wakeAt = Math.min(roster.wakeAt, deadline, isDue ? dueBy : deadline);
  draft.enroll({ ...roster, sessions, wakeAt });
}

export function endSession(draft: Draft, memberId: string): void {
  const { roster } = draft;
  const { deadlines, tasks } = roster.sessions;
  const sessions = { deadlines: deadlines.delete(memberId), tasks: tasks.delete(memberId) };
  draft.enroll({ ...roster, sessions });
}

/**
 * Members that were silent for too long, or have not let go in time. Before that each member gets a
 * session, and nobody else keeps one: a new coordinator has none yet, and a plan that did not
 * commit leaves the wrong ones behind.
 */
export function overdueMembers(draft: Draft): readonly string[] {
  const members = draft.consumerGroup?.members.keys() ?? [];
  const known = draft.roster.sessions.deadlines;
  for (const memberId of members) if (!known.has(memberId)) renewSession(draft, memberId);
  for (const memberId of known.keys()) {
    if (draft.consumerGroup?.members.has(memberId) !== true) endSession(draft, memberId);
  }
  const { deadlines, tasks } = draft.roster.sessions;
  const isOver = (times: PersistentMap<string, Millis>, memberId: string) =>
    (times.get(memberId) ?? Infinity) <= draft.now;
  return members.filter((memberId) => isOver(deadlines, memberId) || isOver(tasks, memberId));
}
