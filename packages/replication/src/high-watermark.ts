import { type NodeId, type Offset, requiredIsrSize } from "@sordini/base";
import type { Leader } from "./types.ts";

// The high watermark is the smallest durable end offset in the maximal ISR.
//
// It uses durable ends rather than log ends, on the leader too, so that an acknowledged record
// survives a power loss on all brokers at once.
//
// The maximal ISR is the committed ISR plus every proposed member. While a proposal is pending, the
// controller may elect a leader from the old set or the new one, and a record is committed only if
// every electable replica has it (I17, B34).
//
// Like Kafka's `maybeIncrementLeaderHW`, it also waits for a follower outside the ISR that has
// almost caught up. Otherwise, under steady load, that follower would always be just behind the
// high watermark and could never join.

/** Returns the smallest ISR with which the leader commits. */
export function effectiveMinIsr(leader: Leader): number {
  return requiredIsrSize(leader.config.minInSyncReplicas, leader.replicationFactor);
}

/** Checks the committed ISR only, because a proposed member may still be rejected. */
export function isUnderMinIsr(leader: Leader): boolean {
  return leader.isr.length < effectiveMinIsr(leader);
}

/**
 * Advances the high watermark as far as possible, and returns true if it moved. It never decreases
 * (I15).
 *
 * It does not advance while the ISR is smaller than `min.insync.replicas`, even for `acks=1`
 * records. Every committed record has therefore been on at least that many disks (KIP-966,
 * KAFKA-15583, B36). Nor does it advance while the metadata lists eligible replicas, which keeps
 * them complete even if the minimum has just changed (I16).
 */
export function advanceHighWatermark(leader: Leader): boolean {
  if (isUnderMinIsr(leader) || leader.elr.length > 0) return false;
  if (leader.holdCount > 0) return false;
  let end = leader.durableEnd;
  for (const follower of leader.followers) {
    const counts = follower.inMaximalIsr || follower.isAwaited;
    if (counts && follower.durableEnd < end) end = follower.durableEnd;
  }
  if (end <= leader.highWatermark) return false;
  leader.highWatermark = end;
  return true;
}

/**
 * Returns whether too few replicas are in sync, if those in `ended` do not count. They are ISR
 * members whose process has ended, and that no controller is left to remove.
 */
export function hasTooFewInSync(leader: Leader, ended: readonly NodeId[]): boolean {
  return leader.isr.length - ended.length < effectiveMinIsr(leader);
}

/**
 * Returns the offset below which `acks=1` records are acknowledged (I152). It is the high
 * watermark, unless too few replicas are in sync to commit. Then it is what the remaining members
 * have synced, including proposed ones, which the controller may already count as in sync.
 */
export function acknowledgedEnd(leader: Leader, ended: readonly NodeId[]): Offset {
  if (!hasTooFewInSync(leader, ended)) return leader.highWatermark;
  let end = leader.durableEnd;
  for (const follower of leader.followers) {
    const remains = follower.inMaximalIsr && !ended.includes(follower.nodeId);
    if (remains) end = Math.min(end, follower.durableEnd);
  }
  return Math.max(end, leader.highWatermark);
}

/**
 * Returns the ISR members, possibly including the leader, that keep the records below `end` from
 * being committed. While no member has stored them, all are equally slow and none is returned.
 */
export function membersDelaying(leader: Leader, end: Offset): NodeId[] {
  if (end <= leader.highWatermark) return [];
  const members = [leader, ...leader.followers.filter(({ inIsr }) => inIsr)];
  const behind = members.filter(({ durableEnd }) => durableEnd < end);
  return behind.length === members.length ? [] : behind.map(({ nodeId }) => nodeId);
}
