import {
  assert,
  type ErrorName,
  type Millis,
  neededIsrSize,
  type NodeId,
  retryBackoffMs,
} from "@sordini/base";
import { advanceHighWatermark, effectiveMinIsr, isUnderMinIsr } from "./high-watermark.ts";
import { checkLeader } from "./invariants.ts";
import { awaitedLagMsMax } from "./limits.ts";
import { resetPosition, newProgress } from "./follower-progress.ts";
import type {
  BrokerTable,
  FollowerProgress,
  IsrProposal,
  Leader,
  LeaderOutput,
  PartitionAssignment,
  ProposalOutcome,
} from "./types.ts";

// ISR membership. The leader proposes a change, the controller commits it with a compare-and-set on
// the partition epoch, and the leader learns the result from the metadata log (KIP-497). Until
// then, the high watermark waits for the members of every set that might have been committed (I17,
// I19).
//
// If the controller's response is lost, the request may still be in flight and commit much later.
// The members that it adds stay in `uncertainMembers`, and so in the maximal ISR, until a newer
// partition epoch invalidates all earlier proposals. Kafka instead resends the proposal and trusts
// a later rejection, but a rejection of the second copy proves nothing about the first.

const nothing: LeaderOutput = { highWatermarkMoved: false, propose: null };
const moved: LeaderOutput = { highWatermarkMoved: true, propose: null };

/** Builds a `LeaderOutput`. It allocates only if there is a proposal. */
export function leaderOutput(
  highWatermarkMoved: boolean,
  propose: IsrProposal | null = null,
): LeaderOutput {
  if (propose !== null) return { highWatermarkMoved, propose };
  return highWatermarkMoved ? moved : nothing;
}

/**
 * Proposes to remove lagging followers from the ISR and to add those that have caught up. The
 * broker calls this periodically for the leaders that need it, which avoids a timer per partition.
 */
export function checkIsr(leader: Leader, now: Millis): LeaderOutput {
  for (const follower of leader.followers) updateIsAwaited(leader, follower, now);
  return leaderOutput(advanceHighWatermark(leader), proposeIsr(leader, now));
}

/**
 * Decides whether the high watermark waits for a follower that is outside the ISR. A replica that
 * is being added is throttled, so commits wait for it only once its whole backlog has been sent.
 */
export function updateIsAwaited(leader: Leader, follower: FollowerProgress, now: Millis): void {
  const hasBacklog =
    follower.cursor < leader.highWatermark && leader.adding.includes(follower.nodeId);
  const isClose = !hasBacklog && now - follower.caughtUpAtMs <= awaitedLagMsMax;
  follower.isAwaited = isClose && !follower.inMaximalIsr && isEligible(leader, follower);
}

/**
 * Returns the proposal to send now. Returns null if the ISR needs no change, if another proposal is
 * in flight, or during the backoff after a failed one.
 */
export function proposeIsr(leader: Leader, now: Millis): IsrProposal | null {
  if (leader.proposal !== null || now < leader.proposeNotBeforeMs) return null;
  const members = leader.followers.filter((follower) =>
    follower.inIsr ? !isLagging(leader, follower, now) : mayJoin(leader, follower),
  );
  const isUnchanged =
    members.length === leader.isr.length - 1 && members.every((follower) => follower.inIsr);
  // After the minimum has been lowered, any proposal makes the controller clear the eligible set.
  const hasStaleElr = leader.elr.length > 0 && !isUnderMinIsr(leader);
  if (isUnchanged && leader.uncertainMembers.length === 0 && !hasStaleElr) return null;
  const isr = [
    { nodeId: leader.nodeId, brokerEpoch: leader.brokerEpoch },
    ...members.map(({ nodeId, brokerEpoch }) => ({ nodeId, brokerEpoch })),
  ].sort((a, b) => a.nodeId - b.nodeId);
  const { leaderEpoch, partitionEpoch } = leader;
  leader.proposal = { leaderEpoch, partitionEpoch, isr };
  updateMembership(leader);
  return leader.proposal;
}

/**
 * Applies Kafka's `replica.lag.time.max.ms` rule to the durable end. A follower with a stalled disk
 * blocks the high watermark just like one that receives nothing, so it must also leave the ISR.
 */
function isLagging(leader: Leader, follower: FollowerProgress, now: Millis): boolean {
  return (
    follower.durableEnd < leader.logEnd &&
    now - follower.caughtUpAtMs > leader.config.replicaLagMsMax
  );
}

/**
 * Returns true if the follower may join the ISR (I18, B33; KIP-841, KIP-903). It must:
 * - be attached in this leader epoch, with the broker epoch that the controller has registered;
 * - be neither fenced nor shutting down, and not degraded unless the ISR is too small without it;
 * - durably have all committed records and all records of earlier leader epochs;
 * - have dropped the records that the leader deleted, or an election would resurrect them (I43).
 */
export function mayJoin(leader: Leader, follower: FollowerProgress): boolean {
  const { durableEnd } = follower;
  if (!isEligible(leader, follower)) return false;
  return durableEnd >= leader.highWatermark && durableEnd >= leader.epochStart;
}

function isEligible(leader: Leader, follower: FollowerProgress): boolean {
  const { attached, registered } = follower;
  if (!attached || registered === null) return false;
  if (registered.fenced || registered.shuttingDown) return false;
  const isNeeded = leader.isr.length < neededIsrSize(effectiveMinIsr(leader));
  if (registered.degraded === true && !isNeeded) return false;
  if (registered.brokerEpoch !== follower.brokerEpoch) return false;
  return follower.logStart >= leader.logStart;
}

/**
 * The errors that prove that the active controller rejected a proposal. After any other error the
 * proposal may still commit, for example if the controller appended it and then lost leadership.
 */
const definiteErrors: ReadonlySet<ErrorName | "lost"> = new Set<ErrorName>([
  "INVALID_UPDATE_VERSION",
  "INELIGIBLE_REPLICA",
  "FENCED_LEADER_EPOCH",
  "STALE_BROKER_EPOCH",
  "INVALID_REQUEST",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
]);

/**
 * Handles a proposal that failed or timed out. After a definite error the proposal is dropped.
 * After any other, the members that it adds remain in the maximal ISR (B35). The ISR never shrinks
 * here (I19). The outcome is ignored if the metadata log has already superseded the proposal.
 *
 * The broker must call `checkIsr` again after `leader.proposeNotBeforeMs`, because nothing else
 * triggers a retry on an idle partition.
 */
export function proposalEnded(
  leader: Leader,
  { outcome, now }: { readonly outcome: ProposalOutcome; readonly now: Millis },
): LeaderOutput {
  if (leader.proposal !== outcome.proposal) return nothing;
  if (!definiteErrors.has(outcome.error)) {
    const uncertain = leader.proposal.isr
      .map((member) => member.nodeId)
      .filter((nodeId) => !leader.isr.includes(nodeId));
    leader.uncertainMembers = sorted(new Set([...leader.uncertainMembers, ...uncertain]));
  }
  leader.proposal = null;
  leader.proposeNotBeforeMs = now + retryBackoffMs;
  updateMembership(leader);
  return leaderOutput(advanceHighWatermark(leader));
}

/** Applies a newer partition epoch of the current leader epoch from the metadata log (I19). */
export function assignmentCommitted(
  leader: Leader,
  assignment: PartitionAssignment,
  { brokers, now }: { readonly brokers: BrokerTable; readonly now: Millis },
): LeaderOutput {
  assert(assignment.leader === leader.nodeId, "the leader cannot change within a leader epoch");
  assert(
    assignment.isr.includes(leader.nodeId),
    "I19: a leader must stay in the ISR during its epoch",
  );
  leader.partitionEpoch = assignment.partitionEpoch;
  leader.isr = sorted(assignment.isr);
  leader.replicas = assignment.replicas;
  leader.elr = assignment.elr ?? [];
  leader.adding = assignment.adding ?? [];
  leader.replicationFactor = assignment.replicationFactor ?? assignment.replicas.length;
  leader.followers = assignment.replicas
    .filter((nodeId) => nodeId !== leader.nodeId)
    .map(
      (nodeId) =>
        leader.followers.find((follower) => follower.nodeId === nodeId) ??
        newProgress({ nodeId, registered: brokers.get(nodeId) ?? null, inIsr: false, now }),
    );
  // Every earlier proposal has an older partition epoch and can no longer be committed.
  leader.proposal = null;
  leader.uncertainMembers = [];
  leader.proposeNotBeforeMs = now;
  for (const follower of leader.followers) {
    const joins = !follower.inIsr && leader.isr.includes(follower.nodeId);
    // A new member may still be behind the log end, so it gets a full `replica.lag.time.max.ms`.
    if (joins && follower.caughtUpAtMs < now) follower.caughtUpAtMs = now;
  }
  updateMembership(leader);
  const highWatermarkMoved = advanceHighWatermark(leader);
  return leaderOutput(highWatermarkMoved, proposeIsr(leader, now));
}

/** Applies broker registrations and fencing changes from the metadata log. */
export function brokersChanged(
  leader: Leader,
  { brokers, now }: { readonly brokers: BrokerTable; readonly now: Millis },
): LeaderOutput {
  for (const follower of leader.followers) {
    follower.registered = brokers.get(follower.nodeId) ?? null;
    const isReplaced = (follower.registered?.brokerEpoch ?? -1) > follower.brokerEpoch;
    // A restarted broker may have lost records, so its earlier position is no longer valid (I17).
    if (isReplaced) resetPosition(follower);
  }
  return leaderOutput(false, proposeIsr(leader, now));
}

/**
 * Recomputes each follower's `inIsr` and `inMaximalIsr`. Call it whenever `isr`, `proposal` or
 * `uncertainMembers` changes.
 */
export function updateMembership(leader: Leader): void {
  const proposed = leader.proposal?.isr;
  for (const follower of leader.followers) {
    const { nodeId } = follower;
    follower.inIsr = leader.isr.includes(nodeId);
    follower.inMaximalIsr =
      follower.inIsr ||
      leader.uncertainMembers.includes(nodeId) ||
      (proposed?.some((member) => member.nodeId === nodeId) ?? false);
    // Without this, the follower would still be awaited after its proposal was rejected.
    if (follower.inMaximalIsr) follower.isAwaited = false;
  }
  checkLeader(leader);
}

/** Returns the node ids in ascending order. */
export function sorted(nodes: Iterable<NodeId>): NodeId[] {
  return [...nodes].sort((a, b) => a - b);
}
