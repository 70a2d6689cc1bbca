import type { Millis, NodeId, Offset } from "@sordini/base";
import { noCleaningProgress, noTombstoneBounds } from "./tombstone-bounds.ts";
import type { BrokerStatus, FollowerProgress } from "./types.ts";

/**
 * Creates the leader's state for one follower. Its position starts as unknown, because positions
 * from an earlier leader epoch are not valid (B28).
 */
export function newProgress({
  nodeId,
  registered,
  inIsr,
  now,
}: {
  readonly nodeId: NodeId;
  readonly registered: BrokerStatus | null;
  readonly inIsr: boolean;
  readonly now: Millis;
}): FollowerProgress {
  return {
    nodeId,
    brokerEpoch: -1,
    registered,
    attached: false,
    attachId: 0,
    cursor: 0,
    highWatermarkSent: -1,
    logStartSent: -1,
    tombstoneBoundsSent: noTombstoneBounds,
    cleaning: noCleaningProgress,
    logStart: 0,
    logEnd: -1,
    durableEnd: -1,
    lastEpoch: -1,
    caughtUpAtMs: inIsr ? now : Number.NEGATIVE_INFINITY,
    markOffset: 0,
    markAtMs: now,
    inIsr: false,
    inMaximalIsr: false,
    isAwaited: false,
  };
}

/**
 * Marks the follower's position as unknown. If the follower is in the maximal ISR, the high
 * watermark cannot advance until it attaches again.
 */
export function resetPosition(follower: FollowerProgress): void {
  follower.attached = false;
  follower.logEnd = -1;
  follower.durableEnd = -1;
  follower.cleaning = noCleaningProgress;
  follower.isAwaited = false;
}

/**
 * Records that at `now` the follower durably had the leader's whole log, which ended at `offset`.
 */
export function markCaughtUp(
  follower: FollowerProgress,
  { offset, now }: { readonly offset: Offset; readonly now: Millis },
): void {
  follower.caughtUpAtMs = now;
  follower.markOffset = offset;
  follower.markAtMs = now;
}

/**
 * Updates `caughtUpAtMs`, the equivalent of Kafka's lastCaughtUpTime. `offset` is the leader's log
 * end.
 *
 * The leader keeps a mark: its log end at some point in time. A follower that reaches the mark was
 * caught up as of that time. Kafka moves the mark on every fetch, which works because only one
 * fetch is in flight. Here many pushes are in flight, so under steady load a follower would never
 * reach a mark that moved with every position. The mark therefore moves only once it is reached.
 */
export function measureLag(
  follower: FollowerProgress,
  { offset, now }: { readonly offset: Offset; readonly now: Millis },
): void {
  if (follower.durableEnd >= offset) {
    markCaughtUp(follower, { offset, now });
  } else if (follower.durableEnd >= follower.markOffset) {
    if (follower.markAtMs > follower.caughtUpAtMs) follower.caughtUpAtMs = follower.markAtMs;
    follower.markOffset = offset;
    follower.markAtMs = now;
  }
}
