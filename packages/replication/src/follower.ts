import { assert, type BrokerEpoch, type Epoch, type NodeId, type Offset } from "@sordini/base";
import { truncationPoint } from "./divergence.ts";
import { noTombstoneBounds } from "./tombstone-bounds.ts";
import type {
  AttachResponse,
  Follower,
  FollowerAction,
  LogView,
  PartitionAssignment,
  Position,
  Push,
  PushAction,
} from "./types.ts";

// A follower first truncates its log to a prefix of the leader's. Only then does it accept records
// and the high watermark (I20, B31). Every message from the leader carries a leader epoch and an
// attach id, and the follower ignores the message unless both are current (B30).

const ignore: FollowerAction = { kind: "ignore" };
const replicate: FollowerAction = { kind: "replicate" };

/** Creates the state of a follower for a new leader epoch. Call `beginAttach` next. */
export function newFollower(
  assignment: PartitionAssignment & { readonly leader: NodeId },
  context: { readonly nodeId: NodeId; readonly log: LogView; readonly highWatermark: Offset },
): Follower {
  const { nodeId, log, highWatermark } = context;
  assert(assignment.leader !== nodeId, "a leader cannot follow itself");
  return {
    role: "follower",
    nodeId,
    leader: assignment.leader,
    leaderEpoch: assignment.leaderEpoch,
    losses: assignment.losses ?? { recoveryEpoch: 0, salvageEpoch: 0 },
    wasInSync: assignment.isr.includes(nodeId),
    wasEligible: assignment.elr?.includes(nodeId) ?? false,
    partitionEpoch: assignment.partitionEpoch,
    phase: "detached",
    attachId: 0,
    brokerEpoch: -1,
    logEnd: log.logEnd,
    durableEnd: log.durableEnd,
    lastEpoch: epochOfLastRecord(log),
    highWatermark,
    tombstoneBounds: noTombstoneBounds,
  };
}

/** Starts a new attach, which supersedes any earlier one. Returns the position to send. */
export function beginAttach(
  follower: Follower,
  { log, brokerEpoch }: { readonly log: LogView; readonly brokerEpoch: BrokerEpoch },
): Position {
  assert(follower.phase !== "truncating", "a follower cannot attach while its log is truncated");
  // `applyAssignment` keeps a replica offline if its log has a newer epoch than the leader (I20).
  assert(log.epochs.lastEpoch <= follower.leaderEpoch, "I20: the log is newer than the leader");
  follower.phase = "attaching";
  follower.attachId++;
  follower.brokerEpoch = brokerEpoch;
  readEnds(follower, log);
  return positionOf(follower);
}

/** Returns the position to send to the leader on attach, or when `followerDurable` returns true. */
export function positionOf(follower: Follower): Position {
  const { leaderEpoch, brokerEpoch, attachId, logEnd, durableEnd, lastEpoch } = follower;
  return { leaderEpoch, brokerEpoch, attachId, logEnd, durableEnd, lastEpoch };
}

/**
 * Handles the leader's response to an attach and returns what the broker must do. A "restart" can
 * also arrive during replication, if the leader deletes records that the follower still needs.
 */
export function attachResponseArrived(
  follower: Follower,
  { response, log }: { readonly response: AttachResponse; readonly log: LogView },
): FollowerAction {
  if (!isCurrent(follower, response)) return ignore;
  const { result } = response;
  if (result.kind === "restart" && follower.phase === "replicating") {
    return restart(follower, result.at);
  }
  if (follower.phase !== "attaching") return ignore;
  switch (result.kind) {
    case "attached":
      follower.phase = "replicating";
      return replicate;
    case "refused":
      follower.phase = "detached";
      return { kind: "retry", failure: result.failure };
    case "restart":
      return restart(follower, result.at);
    case "diverging": {
      const to = truncationPoint(log, result);
      if (to === log.logStart && mayDivergeBelowStart(follower, log)) {
        const deletedEpoch = log.epochs.epochOf(to - 1);
        const lacksDeleted = result.end < to || result.epoch < deletedEpoch;
        const isProven = lacksDeleted || to < follower.highWatermark;
        // The next attach compares the last deleted record, unless its epoch is unknown. An
        // eligible replica may be elected at any moment, so it keeps its log start even then.
        if (isProven || (deletedEpoch === -1 && !follower.wasEligible)) return restart(follower, 0);
      }
      // A truncation would not remove the epoch of an empty log, which would diverge again.
      if (log.logStart === log.logEnd) return restart(follower, to);
      follower.phase = "truncating";
      return { kind: "truncate", to };
    }
  }
}

/**
 * Returns true if an election may have replaced records that the follower has already deleted. No
 * truncation takes those out of its producer snapshot. For example, a log that starts at 80 and
 * diverges at 50 would never learn the producers of the leader's offsets 50 to 79 (I27).
 */
function mayDivergeBelowStart({ wasInSync, losses }: Follower, log: LogView): boolean {
  return log.logStart > 0 && !wasInSync && log.epochs.lastEpoch < losses.recoveryEpoch;
}

function restart(follower: Follower, at: Offset): FollowerAction {
  follower.phase = "truncating";
  return { kind: "restart", at };
}

/** Call this when the requested truncation is durable. The follower must then attach again. */
export function truncated(follower: Follower, log: LogView): void {
  assert(follower.phase === "truncating", "I20: a follower truncates only after an attach");
  follower.phase = "detached";
  readEnds(follower, log);
  // The high watermark must stay within the log. Only an unclean election truncates below it. After
  // a "restart" the log may start above it; raising it is safe, because the leader deletes only
  // committed records.
  follower.highWatermark = Math.max(log.logStart, Math.min(follower.highWatermark, log.logEnd));
}

function readEnds(follower: Follower, log: LogView): void {
  follower.logEnd = log.logEnd;
  follower.durableEnd = log.durableEnd;
  follower.lastEpoch = epochOfLastRecord(log);
  // A log that a leader has restarted does not know the epoch of its last deleted record. If that
  // record is in doubt, an epoch that this replica has led since then serves as an upper bound.
  if (follower.lastEpoch === -1 && mayDivergeBelowStart(follower, log)) {
    follower.lastEpoch = log.epochs.lastEpoch;
  }
}

/**
 * The newest epoch in the epoch history is not necessarily that of the last record: this replica
 * may have led an epoch without writing anything (B29). If it reported that epoch, the leader would
 * treat two identical logs as diverged. The resulting truncation would remove nothing, so the
 * follower could never attach.
 */
function epochOfLastRecord({ epochs, logEnd }: LogView): Epoch {
  return epochs.epochOf(logEnd - 1);
}

/** Handles the loss of the stream. A truncation in progress must still end with `truncated`. */
export function streamLost(follower: Follower): void {
  if (follower.phase !== "truncating") follower.phase = "detached";
}

/**
 * Validates a push and returns what to do with it. After "append" the follower's state already
 * includes the batches, so the broker must append them immediately.
 */
export function pushArrived(follower: Follower, push: Push): PushAction {
  if (!isCurrent(follower, push) || follower.phase !== "replicating") return "ignore";
  if (push.baseOffset !== follower.logEnd || push.nextOffset < push.baseOffset) {
    follower.phase = "detached";
    return "reattach";
  }
  follower.logEnd = push.nextOffset;
  follower.tombstoneBounds = push.tombstoneBounds;
  const highWatermark = Math.min(push.highWatermark, follower.logEnd);
  if (highWatermark > follower.highWatermark) follower.highWatermark = highWatermark;
  assert(
    follower.highWatermark <= follower.logEnd,
    "I20: the high watermark must be within the log",
  );
  return push.nextOffset > push.baseOffset ? "append" : "offsetsOnly";
}

/**
 * Records that the follower's log is durable up to `durableEnd`. Returns true if the broker must
 * send `positionOf` by the end of this event-loop tick. That is safe even before the attach
 * response has arrived: the stream is ordered, and the leader ignores the position if it refused
 * the attach.
 */
export function followerDurable(follower: Follower, durableEnd: Offset): boolean {
  if (follower.phase === "truncating" || durableEnd <= follower.durableEnd) return false;
  assert(durableEnd <= follower.logEnd, "I20: the durable end must be within the log");
  follower.durableEnd = durableEnd;
  return follower.phase !== "detached";
}

function isCurrent(follower: Follower, message: AttachResponse | Push): boolean {
  return message.leaderEpoch === follower.leaderEpoch && message.attachId === follower.attachId;
}
