import { failure, type Epoch, type Failure, type Offset } from "@sordini/base";
import { effectiveMinIsr, isUnderMinIsr } from "./high-watermark.ts";
import type { Acks, FollowerProgress, Leader, Replica } from "./types.ts";

// The checks that a replica applies to client requests, and the offsets that clients may see.

/**
 * Returns the leader state if this replica may serve a request (I22). `requestEpoch` is the
 * client's leader epoch, or -1. Fails with FENCED_LEADER_EPOCH if the client's epoch is older,
 * UNKNOWN_LEADER_EPOCH if it is newer, and NOT_LEADER_OR_FOLLOWER if this replica is not the
 * leader.
 */
export function leaderFor(replica: Replica, requestEpoch: Epoch): Leader | Failure {
  const fenced = checkClientEpoch(replica, requestEpoch);
  if (fenced !== null) return fenced;
  if (replica.role === "leader") return replica;
  return failure("NOT_LEADER_OR_FOLLOWER", "This broker is not the leader of the partition");
}

/** Returns null if the client sent the replica's leader epoch or none (-1), otherwise an error. */
export function checkClientEpoch({ leaderEpoch }: Replica, requestEpoch: Epoch): Failure | null {
  return requestEpoch === -1 ? null : checkSameEpoch(leaderEpoch, requestEpoch);
}

/** Returns null if the leader epochs match, else FENCED_LEADER_EPOCH or UNKNOWN_LEADER_EPOCH. */
export function checkSameEpoch(ours: Epoch, theirs: Epoch): Failure | null {
  if (theirs === ours) return null;
  return theirs < ours
    ? failure("FENCED_LEADER_EPOCH", `Leader epoch ${theirs} is older than current epoch ${ours}`)
    : failure("UNKNOWN_LEADER_EPOCH", `Leader epoch ${theirs} is newer than current epoch ${ours}`);
}

/**
 * Returns NOT_ENOUGH_REPLICAS for `acks=all` if the ISR is below `min.insync.replicas`, otherwise
 * null. That error promises that nothing was stored, so call this only before the append (I23).
 */
export function appendFailure(leader: Leader, acks: Acks): Failure | null {
  if (acks !== -1 || !isUnderMinIsr(leader)) return null;
  const { length } = leader.isr;
  const inSync = length === 1 ? "1 replica is" : `${length} replicas are`;
  return failure(
    "NOT_ENOUGH_REPLICAS",
    `Only ${inSync} in sync, but min.insync.replicas requires ${effectiveMinIsr(leader)}`,
  );
}

/**
 * Returns the error for an `acks=all` request that timed out. Neither error is definite: the batch
 * is in the log and may still be committed (I23). The leader does not fail the request early when
 * the ISR shrinks below the minimum, because a non-idempotent producer would retry and create a
 * duplicate.
 */
export function waitTimedOut(leader: Leader): Failure {
  if (isUnderMinIsr(leader)) {
    return failure(
      "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
      `The records were appended, but the ISR has shrunk to ${leader.isr.length} and ` +
        `min.insync.replicas requires ${effectiveMinIsr(leader)}. They may still be committed.`,
    );
  }
  return failure(
    "REQUEST_TIMED_OUT",
    "The records were appended, but not all in-sync replicas have them yet",
  );
}

/**
 * Returns the high watermark to report to clients, or undefined (OFFSET_NOT_AVAILABLE) until it has
 * reached the start of this leader epoch, or has been inherited. Before that, it may be lower than
 * what the previous leader reported (I15, KIP-207, B38). Records below `leader.highWatermark` may
 * be served either way.
 */
export function clientHighWatermark(leader: Leader): Offset | undefined {
  if (leader.inheritedHighWatermark !== null) return leader.highWatermark;
  return leader.highWatermark >= leader.epochStart ? leader.highWatermark : undefined;
}

/**
 * Returns true if the leader may redirect a consumer at `offset` to this follower (KIP-392). The
 * follower must be in sync and must have been sent a high watermark of at least `offset`.
 */
export function canServeConsumer(follower: FollowerProgress, offset: Offset): boolean {
  const { inIsr, attached, logStart, highWatermarkSent } = follower;
  return inIsr && attached && logStart <= offset && offset <= highWatermarkSent;
}
