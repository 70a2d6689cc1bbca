import { assert, type Millis, type Offset } from "@sordini/base";
import { advanceHighWatermark } from "./high-watermark.ts";
import { leaderOutput, updateMembership, sorted } from "./isr.ts";
import { markCaughtUp, newProgress } from "./follower-progress.ts";
import { noTombstoneBounds, withCleanedByAll } from "./tombstone-bounds.ts";
import type {
  FollowerProgress,
  Leader,
  LeaderOutput,
  PartitionAssignment,
  ReplicationConfig,
  RoleContext,
} from "./types.ts";

// A leader's state and the progress of its own log. See push.ts for its followers, isr.ts for its
// ISR and client-checks.ts for client requests.

/** Creates the state of a newly elected leader. `highWatermark` comes from its previous role. */
export function newLeader(
  assignment: PartitionAssignment,
  context: RoleContext & { readonly highWatermark: Offset },
): Leader {
  const { log, highWatermark, brokers, now } = context;
  // Leading an epoch twice could assign the same offsets to different records (I21).
  assert(log.epochs.lastEpoch < assignment.leaderEpoch, "I21: the log already contains this epoch");
  assert(assignment.isr.includes(context.nodeId), "I16: a leader must be in its ISR");
  const leader: Leader = {
    role: "leader",
    nodeId: context.nodeId,
    brokerEpoch: context.brokerEpoch,
    leaderEpoch: assignment.leaderEpoch,
    epochStart: log.logEnd,
    inheritedHighWatermark: null,
    config: context.config,
    partitionEpoch: assignment.partitionEpoch,
    replicas: assignment.replicas,
    elr: assignment.elr ?? [],
    adding: assignment.adding ?? [],
    replicationFactor: assignment.replicationFactor ?? assignment.replicas.length,
    isr: sorted(assignment.isr),
    proposal: null,
    uncertainMembers: [],
    proposeNotBeforeMs: now,
    followers: assignment.replicas
      .filter((nodeId) => nodeId !== context.nodeId)
      .map((nodeId) => {
        const inIsr = assignment.isr.includes(nodeId);
        return newProgress({ nodeId, registered: brokers.get(nodeId) ?? null, inIsr, now });
      }),
    logStart: log.logStart,
    logEnd: log.logEnd,
    durableEnd: log.durableEnd,
    highWatermark,
    holdCount: 0,
    tombstoneBounds: withCleanedByAll(noTombstoneBounds, context.cleanedByAll ?? 0),
  };
  updateMembership(leader);
  return leader;
}

/**
 * Applies a new topic configuration. A lower `min.insync.replicas` may advance the high watermark.
 */
export function reconfigureLeader(leader: Leader, config: ReplicationConfig): LeaderOutput {
  leader.config = config;
  return leaderOutput(advanceHighWatermark(leader));
}

/** Records that the leader has appended batches up to `logEnd`. They need not be written yet. */
export function appended(
  leader: Leader,
  { logEnd, now }: { readonly logEnd: Offset; readonly now: Millis },
): void {
  assert(logEnd > leader.logEnd, "I24: an append must advance the log end");
  for (const follower of leader.followers) {
    // An idle follower sends no positions, but it was fully caught up until this append.
    const hadAll = follower.attached && follower.durableEnd === leader.logEnd;
    if (hadAll) markCaughtUp(follower, { offset: leader.logEnd, now });
  }
  leader.logEnd = logEnd;
}

/** Records that the leader's log is durable up to `durableEnd`, and advances the high watermark. */
export function leaderDurable(leader: Leader, durableEnd: Offset): LeaderOutput {
  assert(durableEnd >= leader.durableEnd, "I15: a leader's durable end must not decrease");
  assert(durableEnd <= leader.logEnd, "I15: the durable end must be within the log");
  leader.durableEnd = durableEnd;
  return leaderOutput(advanceHighWatermark(leader));
}

/**
 * Records the log start offset after retention or DeleteRecords, and returns true if it rose. It
 * must not exceed the high watermark (I43).
 */
export function logStartRaised(leader: Leader, logStart: Offset): boolean {
  assert(logStart <= leader.highWatermark, "I43: only committed records may be deleted");
  if (logStart <= leader.logStart) return false;
  leader.logStart = logStart;
  return true;
}

/**
 * Returns the smallest log start offset of the maximal ISR and the eligible replicas. The records
 * below it therefore stay deleted after a leader change. Kafka uses all live replicas (KIP-107),
 * but then one replica with a failed disk would block every deletion.
 */
export function lowWatermark(leader: Leader): Offset {
  let start = leader.logStart;
  for (const follower of leader.followers) {
    if (isElectable(leader, follower) && follower.logStart < start) start = follower.logStart;
  }
  return start;
}

/** Returns the followers that hold the low watermark back, and have no stream to report on. */
export function detachedBelowLogStart(leader: Leader): FollowerProgress[] {
  return leader.followers.filter(
    (each) => !each.attached && isElectable(leader, each) && each.logStart < leader.logStart,
  );
}

/** Records a log start offset that the leader has polled. A position on a stream is more recent. */
export function logStartPolled(follower: FollowerProgress, logStart: Offset): void {
  if (!follower.attached) follower.logStart = logStart;
}

/** Stops the high watermark until `releaseHighWatermark`. Appends and replication continue. */
export function holdHighWatermark(leader: Leader): void {
  leader.holdCount += 1;
}

/** Ends one hold. After the last one, the high watermark catches up. */
export function releaseHighWatermark(leader: Leader): LeaderOutput {
  assert(leader.holdCount > 0, "only a held high watermark can be released");
  leader.holdCount -= 1;
  return leaderOutput(advanceHighWatermark(leader));
}

/** Raises the high watermark to an offset that was committed before this broker restarted. */
export function highWatermarkLoaded(leader: Leader, offset: Offset): LeaderOutput {
  assert(offset <= leader.durableEnd, "I15: the high watermark must be within the log");
  if (offset <= leader.highWatermark) return leaderOutput(false);
  leader.highWatermark = offset;
  return leaderOutput(true);
}

function isElectable(leader: Leader, follower: FollowerProgress): boolean {
  return follower.inMaximalIsr || leader.elr.includes(follower.nodeId);
}
