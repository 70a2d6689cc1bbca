import { assert, failure, type BrokerEpoch, type Failure, type Millis } from "@sordini/base";
import type { NodeId, Offset } from "@sordini/base";
import { compareLogs } from "./divergence.ts";
import { advanceHighWatermark } from "./high-watermark.ts";
import { updateIsAwaited, leaderOutput, mayJoin, proposeIsr } from "./isr.ts";
import { resetPosition, markCaughtUp, measureLag } from "./follower-progress.ts";
import { checkSameEpoch } from "./client-checks.ts";
import { noCleaningProgress, noTombstoneBounds, withCleanedByAll } from "./tombstone-bounds.ts";
import type {
  AttachResponse,
  AttachResult,
  CleaningProgress,
  FollowerProgress,
  Leader,
  LeaderOutput,
  LogView,
  Position,
  Push,
} from "./types.ts";

// The leader's side of replication: it accepts attach requests, builds pushes and records the
// positions that followers report. `followerPosition` and `makePush` are on the hot path.

/** A position that the leader has received from a follower. */
export interface FollowerPosition {
  readonly nodeId: NodeId;
  readonly position: Position;
  /** The follower's durable log start offset. */
  readonly logStart: Offset;
  /** The follower's compaction progress. Absent if it has compacted nothing. */
  readonly cleaning?: CleaningProgress;
  /** The time on the monotonic clock. */
  readonly now: Millis;
}

export interface Attached {
  /** The response for the follower. After "attached", pushes start at the follower's log end. */
  readonly response: AttachResponse;
  readonly output: LeaderOutput;
}

const noOutput = leaderOutput(false);

/**
 * Handles a follower's attach request. The follower's earlier position is discarded, and the new
 * one counts towards the high watermark only if its log is a prefix of the leader's (B28).
 */
export function attachFollower(
  leader: Leader,
  event: FollowerPosition & { readonly log: LogView },
): Attached {
  const { position, now, log } = event;
  assert(log.logEnd === leader.logEnd, "I24: every append must be reported through `appended`");
  const follower = validatePosition(leader, event);
  if ("error" in follower) {
    return {
      response: responseTo(position, { kind: "refused", failure: follower }),
      output: noOutput,
    };
  }
  const result = compareLogs(log, position);
  resetPosition(follower);
  follower.brokerEpoch = position.brokerEpoch;
  follower.attachId = position.attachId;
  follower.lastEpoch = position.lastEpoch;
  if (result.kind !== "attached") {
    return { response: responseTo(position, result), output: noOutput };
  }
  follower.attached = true;
  follower.cursor = position.logEnd;
  follower.highWatermarkSent = -1;
  follower.logStartSent = -1;
  follower.tombstoneBoundsSent = noTombstoneBounds;
  follower.markOffset = leader.logEnd;
  follower.markAtMs = now;
  return {
    response: responseTo(position, result),
    output: recordPosition(leader, follower, event),
  };
}

function responseTo(position: Position, result: AttachResult): AttachResponse {
  return { leaderEpoch: position.leaderEpoch, attachId: position.attachId, result };
}

/**
 * Records how far a follower's log is durable, which may advance the high watermark or expand the
 * ISR. A position from an earlier attach is ignored.
 *
 * After a failure the follower must attach again. The errors are FENCED_LEADER_EPOCH,
 * UNKNOWN_LEADER_EPOCH (also for a node that is not a replica, B39), STALE_BROKER_EPOCH, and
 * INVALID_REQUEST for impossible offsets.
 */
export function followerPosition(leader: Leader, event: FollowerPosition): LeaderOutput | Failure {
  const follower = validatePosition(leader, event);
  if ("error" in follower) return follower;
  const { logEnd, durableEnd, attachId, brokerEpoch } = event.position;
  if (!isAttachment(follower, { attachId, brokerEpoch })) return noOutput;
  if (logEnd > follower.cursor || durableEnd < follower.durableEnd) {
    resetPosition(follower);
    return failure(
      "INVALID_REQUEST",
      `Replica ${event.nodeId} reported the impossible log end ${logEnd} and durable end ` +
        `${durableEnd}: the leader has sent it records up to offset ${follower.cursor}`,
    );
  }
  return recordPosition(leader, follower, event);
}

function recordPosition(
  leader: Leader,
  follower: FollowerProgress,
  { position, logStart, cleaning = noCleaningProgress, now }: FollowerPosition,
): LeaderOutput {
  follower.logStart = logStart;
  follower.cleaning = cleaning;
  // A leader that was rolled back must learn of it before its high watermark exposes any record.
  const cleanedByAll = Math.min(cleaning.storedCleanedByAll, position.logEnd);
  leader.tombstoneBounds = withCleanedByAll(leader.tombstoneBounds, cleanedByAll);
  follower.logEnd = position.logEnd;
  follower.durableEnd = position.durableEnd;
  measureLag(follower, { offset: leader.logEnd, now });
  updateIsAwaited(leader, follower, now);
  const highWatermarkMoved = advanceHighWatermark(leader);
  const joins = !follower.inIsr && mayJoin(leader, follower);
  return leaderOutput(highWatermarkMoved, joins ? proposeIsr(leader, now) : null);
}

function validatePosition(leader: Leader, event: FollowerPosition): FollowerProgress | Failure {
  const { nodeId, position } = event;
  const fenced = checkSameEpoch(leader.leaderEpoch, position.leaderEpoch);
  if (fenced !== null) return fenced;
  const follower = progressOf(leader, nodeId);
  if (follower === undefined) {
    // The follower may learn of a reassignment before the leader, so the error is retriable (B39).
    const message = `Node ${nodeId} is not known as a replica of this partition`;
    return failure("UNKNOWN_LEADER_EPOCH", message);
  }
  const known = Math.max(follower.brokerEpoch, follower.registered?.brokerEpoch ?? -1);
  if (position.brokerEpoch < known) {
    const message = `Broker epoch ${position.brokerEpoch} of node ${nodeId} is older than ${known}`;
    return failure("STALE_BROKER_EPOCH", message);
  }
  if (event.cleaning !== undefined && event.cleaning.cleanedEnd > position.logEnd) {
    const { cleanedEnd } = event.cleaning;
    const message = `Cleaned end ${cleanedEnd} is beyond log end ${position.logEnd}`;
    return failure("INVALID_REQUEST", message);
  }
  if (position.durableEnd > position.logEnd) {
    const message = `Durable end ${position.durableEnd} is beyond log end ${position.logEnd}`;
    return failure("INVALID_REQUEST", message);
  }
  return follower;
}

/** Returns the leader's state for a follower, or undefined if the node is not a replica. */
export function progressOf(leader: Leader, nodeId: NodeId): FollowerProgress | undefined {
  for (const follower of leader.followers) if (follower.nodeId === nodeId) return follower;
  return undefined;
}

/** Identifies one attach of a follower within a leader epoch. */
export interface Attachment {
  readonly brokerEpoch: BrokerEpoch;
  readonly attachId: number;
}

function isAttachment(follower: FollowerProgress, attachment: Attachment): boolean {
  return (
    follower.attached &&
    follower.attachId === attachment.attachId &&
    follower.brokerEpoch === attachment.brokerEpoch
  );
}

/**
 * Handles the end of a follower's stream. The last reported position remains valid because those
 * records are durable, so the follower stays in the ISR until it lags. The call is ignored if the
 * follower has attached again since.
 */
export function followerDetached(
  leader: Leader,
  event: Attachment & { readonly nodeId: NodeId; readonly now: Millis },
): void {
  const follower = progressOf(leader, event.nodeId);
  if (follower === undefined || !isAttachment(follower, event)) return;
  if (follower.durableEnd === leader.logEnd) {
    markCaughtUp(follower, { offset: leader.logEnd, now: event.now });
  }
  follower.attached = false;
  follower.isAwaited = false;
}

/** Returns true if the follower is attached and lacks records or updated offsets. */
export function needsPush(leader: Leader, follower: FollowerProgress): boolean {
  return (
    follower.attached &&
    (follower.cursor < leader.logEnd ||
      follower.highWatermarkSent < leader.highWatermark ||
      follower.logStartSent < leader.logStart ||
      follower.tombstoneBoundsSent !== leader.tombstoneBounds)
  );
}

/**
 * Returns true if committed records have yet to be pushed to the follower, and no commit waits for
 * it. Only such a follower may be throttled.
 */
export function isCatchingUp(leader: Leader, follower: FollowerProgress): boolean {
  const { attached, inMaximalIsr, isAwaited, cursor } = follower;
  return attached && !inMaximalIsr && !isAwaited && cursor < leader.highWatermark;
}

/**
 * If the records that the follower needs next have been deleted, detaches it and returns the
 * "restart" response to send instead of a push. Otherwise returns null.
 */
export function overtakenByLogStart(
  leader: Leader,
  follower: FollowerProgress,
): (AttachResponse & { readonly result: { readonly kind: "restart" } }) | null {
  if (!follower.attached || follower.cursor >= leader.logStart) return null;
  const { attachId } = follower;
  resetPosition(follower);
  const { leaderEpoch, logStart } = leader;
  return { leaderEpoch, attachId, result: { kind: "restart", at: logStart } };
}

/** The offset range of the batches that the broker read for a push. */
export interface PushRange {
  readonly attachId: number;
  readonly baseOffset: Offset;
  /** Equals `baseOffset` if the push carries only the high watermark and log start offset. */
  readonly nextOffset: Offset;
}

/**
 * Builds the push for `range` with the current high watermark, and advances the follower's cursor.
 * Returns null if the follower detached or attached again while the batches were being read. The
 * caller must then discard them.
 */
export function makePush(
  leader: Leader,
  follower: FollowerProgress,
  range: PushRange,
): Push | null {
  const { attachId, baseOffset, nextOffset } = range;
  const isCurrent = follower.attached && follower.attachId === attachId;
  if (!isCurrent || follower.cursor !== baseOffset) return null;
  assert(
    nextOffset >= baseOffset && nextOffset <= leader.logEnd,
    "I24: pushed batches must be in the log",
  );
  const { leaderEpoch, highWatermark, logStart, tombstoneBounds } = leader;
  follower.cursor = nextOffset;
  follower.highWatermarkSent = highWatermark;
  follower.logStartSent = logStart;
  follower.tombstoneBoundsSent = tombstoneBounds;
  return {
    leaderEpoch,
    attachId,
    baseOffset,
    nextOffset,
    highWatermark,
    logStart,
    tombstoneBounds,
  };
}
