import { assert, type NodeId } from "@sordini/base";
import { isOtherLeadership, type OfLeadership } from "./leadership.ts";
import { requestToObserve } from "./observing.ts";
import type { Follower, Transition } from "./roles.ts";
import { refuseReads } from "./reads.ts";
import {
  currentTerm,
  hintJitter,
  isEligible,
  otherVoters,
  type RaftState,
  randomElectionTimeout,
} from "./state.ts";
import type { AppendMessage, Entry, Index, LogId, Peer, Term } from "./types.ts";
import type { StepContext } from "./step-context.ts";

/** Becomes a follower in the current or a higher `term`. `leader` is null if it is unknown. */
export function becomeFollower(
  context: StepContext,
  next: { readonly term: Term; readonly leader: Peer | null; readonly reason: string },
): Follower {
  const { state, now } = context;
  const { term, leader, reason } = next;
  if (state.role.kind === "leader") refuseReads(context, state.role, leader);
  if (term > currentTerm(state)) context.setHardState({ term, vote: null });
  const role: Follower = {
    kind: "follower",
    leader,
    electionAt: now + randomElectionTimeout(state),
    leaderContactAt: leader === null ? Number.NEGATIVE_INFINITY : now,
    verified: 0,
    acked: 0,
    round: 0,
    receiving: null,
  };
  state.role = role;
  context.events.push({ kind: "role", role: "follower", term, leader, reason });
  return role;
}

/** Handles contact from the leader of the current term: follows it and resets the timer. */
export function followLeader(context: StepContext, from: Peer, message: OfLeadership): Follower {
  const { state, now } = context;
  const term = currentTerm(state);
  assert(state.role.kind !== "leader", `I1: ${from.nodeId} also leads term ${term}`);
  const role = state.role;
  // A node that was rolled back can lead the same term again, with a different log.
  if (role.kind !== "follower" || role.leader === null || isOtherLeadership(role, message)) {
    const next = becomeFollower(context, { term, leader: from, reason: "message from the leader" });
    next.leadershipId = message.leadershipId;
    next.electionAt += state.options.silenceMs;
    return next;
  }
  role.leadershipId ??= message.leadershipId;
  assert(
    role.leader.nodeId === from.nodeId && role.leader.directoryId === from.directoryId,
    `I1: ${role.leader.nodeId} and ${from.nodeId} both lead term ${term}`,
  );
  // Even an append that will be rejected proves that the leader is alive (B18).
  role.leaderContactAt = now;
  role.electionAt = now + randomElectionTimeout(state);
  role.electionAt += state.options.silenceMs + state.overloadMs;
  return role;
}

/**
 * Handles the election timeout. A node that may not campaign sends observe requests instead. It
 * does so even if its own log lists it as a voter, because the leader may know it under another
 * directory id.
 */
export function followerTick(context: StepContext, role: Follower): Transition | null {
  const { state, now } = context;
  if (now < role.electionAt) return null;
  if (isEligible(state)) return { to: "prospective", reason: "election timeout" };
  requestToObserve(context);
  role.leader = null;
  role.electionAt = now + randomElectionTimeout(state);
  return null;
}

/**
 * Handles a hint that `nodeId` is down. If it was the leader, this node forgets it and campaigns
 * soon. All followers get the hint at about the same time, so they stagger their campaigns by node
 * id to avoid a split vote (5.2).
 */
export function followerLostPeer(context: StepContext, role: Follower, nodeId: NodeId): void {
  if (role.leader?.nodeId !== nodeId) return;
  const { state, now } = context;
  const reason = `the connection to leader ${nodeId} broke`;
  const waiting = becomeFollower(context, { term: currentTerm(state), leader: null, reason });
  const before = otherVoters(state).filter(
    (voter) => voter.nodeId !== nodeId && voter.nodeId < state.self.nodeId,
  );
  waiting.electionAt = now + before.length * state.options.campaignStaggerMs + hintJitter(state);
}

/** Handles AppendEntries (figure 2). The caller has already checked the term. */
export function followerAppend(context: StepContext, role: Follower, message: AppendMessage): void {
  const { log } = context.state;
  const leader = role.leader as Peer;
  const end = message.prev.index + message.entries.length;
  role.round = Math.max(role.round, message.round);
  const isBelowSnapshot = message.prev.index < log.snapshot.index;
  if (!isBelowSnapshot && !log.holds(message.prev)) {
    // The logs diverge within the snapshot, so a probe at an earlier index cannot succeed.
    const isAtSnapshot = message.prev.index === log.snapshot.index && log.snapshot.index > 0;
    if (isAtSnapshot) return refuseConflict(context, leader, message.prev);
    context.send(leader, {
      kind: "appendRejected",
      term: message.term,
      round: message.round,
      prevIndex: message.prev.index,
      hint: log.lastNotAbove(message.prev),
    });
    return;
  }
  const contradicted = [message.prev, ...message.entries].find((entry) =>
    contradicts(context.state, entry),
  );
  if (contradicted !== undefined) return refuseConflict(context, leader, contradicted);
  const appended = followerStore(
    context,
    message.entries.filter((entry) => entry.index > log.snapshot.index),
  );
  role.verified = Math.max(role.verified, end);
  followerCommit(context, Math.min(message.commit, role.verified));
  // New entries are acknowledged once they are synced. Any other append is acknowledged
  // immediately, so that the leader does not mistake a slow disk for a lost follower.
  if (!appended) acknowledge(context, role, end);
}

/** Committed entries are never truncated, even at the leader's request (I5). */
export function refuseConflict(context: StepContext, leader: Peer, { index, term }: LogId): void {
  const reason = `I5: entry ${index} of term ${term} conflicts with a committed entry`;
  context.events.push({ kind: "refused", from: leader, reason, conflictAt: index });
  context.send(leader, { kind: "diverged", term: currentTerm(context.state), index });
}

/** Returns true if this node is known to have committed a different entry at that index. */
export function contradicts({ log, commit }: RaftState, entry: LogId): boolean {
  if (entry.index > commit) return false;
  // This detects every entry of the leader's own term, and only those count towards a commit (I4).
  if (entry.index < log.snapshot.index)
    return entry.term > log.snapshot.term || log.isTermReused(entry);
  return !log.holds(entry);
}

/**
 * Appends the new entries and returns whether there were any. Only a conflicting entry truncates
 * the log: a delayed append whose entries all exist must not remove later entries (B8, B10).
 */
function followerStore(context: StepContext, entries: readonly Entry[]): boolean {
  const { log } = context.state;
  const firstNew = entries.findIndex((entry) => !log.holds(entry));
  if (firstNew < 0) return false;
  const fresh = entries.slice(firstNew);
  const from = (fresh[0] as Entry).index;
  if (from <= log.last.index) context.truncateFrom(from);
  context.append(fresh);
  return true;
}

function followerCommit(context: StepContext, index: Index): void {
  const { state } = context;
  if (index > state.commit) state.commit = index;
}

/** Acknowledges newly synced entries, as far as they are known to match the leader's log. */
export function followerPersisted(context: StepContext, role: Follower): void {
  if (role.leader === null) return;
  const match = Math.min(role.verified, context.state.log.syncedIndex);
  if (match > role.acked) acknowledge(context, role, match);
}

/** Acknowledges the entries up to `end` that are both verified and synced (I8, B6, B7). */
export function acknowledge(context: StepContext, role: Follower, end: Index): void {
  const { log } = context.state;
  const match = Math.min(end, log.syncedIndex);
  assert(match <= role.verified, `I8: acknowledging ${match}, verified is ${role.verified}`);
  assert(match <= log.syncedIndex, `I8: acknowledging ${match}, synced is ${log.syncedIndex}`);
  role.acked = Math.max(role.acked, match);
  context.send(role.leader as Peer, {
    kind: "appendAccepted",
    term: currentTerm(context.state),
    leadershipId: role.leadershipId,
    round: role.round,
    match,
  });
}
