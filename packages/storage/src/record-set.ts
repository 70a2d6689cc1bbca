import type { Millis, Offset } from "@sordini/base";

/**
 * One or more complete batches whose base offsets and leader epochs have been assigned. Offsets
 * increase. The log accepts gaps between batches, although the cleaner leaves none.
 */
export interface RecordSet {
  readonly bytes: Uint8Array;
  /**
   * The log end offset at which the append starts, which `append` asserts. After a gap, the first
   * batch has a higher base offset.
   */
  readonly baseOffset: Offset;
  /** The offset after the last record. */
  readonly nextOffset: Offset;
  /**
   * True for old batches that a follower copies to catch up. Nothing will read them soon, so they
   * leave memory once they are written and do not evict other logs' batches from the tail cache.
   * They are synced even with `page-cache` durability, because a move deletes their older copies.
   */
  readonly isCold?: boolean;
  /**
   * True for a follower's copy that no consumer reads. Large appends of such batches may bypass the
   * page cache, which is then left to the logs that are read.
   */
  readonly isUnread?: boolean;
  /**
   * When records that a follower copies reached the cluster, according to the leader's
   * `arrivalOf`. By default they arrive now.
   */
  readonly arrivalMs?: Millis | undefined;
}
