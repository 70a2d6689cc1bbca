import type { Offset } from "@sordini/base";
import { highWatermarkLoaded, isUnderMinIsr } from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import type { LeaderReplica } from "./leader-replica.ts";

/** How far a leader may raise its log start offset. */
export interface DeletableEnd {
  /** The high watermark. Only committed records may be deleted (I43). */
  readonly end: Offset;
  /** True if `end` cannot advance, so that a deletion must not wait for it. */
  readonly isEndStalled: boolean;
}

/**
 * Returns how far the leader may delete. A restarted leader learns the high watermark from its
 * followers, which may in turn be waiting for free space. A stalled leader therefore adopts the
 * value that it had stored. A compacted log does not: it may serve records only after a follower
 * has told it whether it was rolled back (docs/design/compaction.md#rolled-back-disks).
 */
export function prepareDeletion(leader: LeaderReplica, log: PartitionLog): DeletableEnd {
  if (isEndStalled(leader) && log.config.compaction === null) {
    const stored = Math.min(log.committedEnd, leader.state.durableEnd);
    leader.applyOutput(highWatermarkLoaded(leader.state, stored));
  }
  return { end: leader.highWatermark, isEndStalled: isEndStalled(leader) };
}

/** True if the high watermark cannot advance, perhaps until a deletion has freed a disk. */
export function isEndStalled(leader: LeaderReplica): boolean {
  return !leader.isWritable || isUnderMinIsr(leader.state);
}
