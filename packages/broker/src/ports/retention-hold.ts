import type { Millis, Offset } from "@sordini/base";

/** A request to keep the end of a log for longer than `retention.ms`. */
export interface RetentionHold {
  /** How much longer the records are kept. `retention.bytes` is never delayed. */
  readonly delayMs: Millis;
  /** Returns the first offset to keep. It is called right before a deletion is announced. */
  firstOffset(): Offset;
}

/** The hold of a queue. Its `delayMs` applies to any retention, however full the disks are. */
export interface QueueHold extends RetentionHold {
  /** Null for the jobs of a topic whose first worker has not started yet. */
  readonly groupId: string | null;
  /** The first unfinished offset, or null if it is unknown. `firstOffset` may be lower. */
  readonly offset: Offset | null;
  /** Whether the default retention may wait for longer than `delayMs`. */
  readonly isExtensible: boolean;
}

/** The holds that one check of a partition must respect. */
export interface RetentionHolds {
  readonly holds: readonly RetentionHold[];
  /** Receives the log start that retention would choose without the holds. */
  readonly onExpired?: (start: Offset) => void;
}

export const noHolds: RetentionHolds = { holds: [] };

/** Returns the distinct delays for which `heldLogStart` needs a start. */
export function delaysOf(holds: readonly RetentionHold[]): Millis[] {
  return [...new Set(holds.map(({ delayMs }) => delayMs))];
}

/**
 * Returns the log start that retention allows under the holds. `expired` is the start without them,
 * and `overdue` has, for each delay, the start if every record were that much younger. With 100 and
 * 20, a hold from offset 60 yields 60, and a hold from offset 5 yields 20.
 */
export function heldLogStart(
  holds: readonly RetentionHold[],
  starts: { readonly expired: Offset; readonly overdue: ReadonlyMap<Millis, Offset> },
): Offset {
  let start = starts.expired;
  for (const hold of holds) {
    const overdue = starts.overdue.get(hold.delayMs) ?? 0;
    start = Math.min(start, Math.max(overdue, hold.firstOffset()));
  }
  return start;
}
