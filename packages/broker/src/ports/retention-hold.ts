import type { Millis, Offset } from "@sordini/base";

/** A queue's request to keep the end of a log for longer than its retention. */
export interface RetentionHold {
  /** How much longer the records are kept. `retention.bytes` is never delayed. */
  readonly delayMs: Millis;
  /** Returns the first offset to keep. It is called right before a deletion is announced. */
  firstOffset(): Offset;
}

/** What one check of a partition must respect. */
export interface RetentionHolds {
  readonly holds: readonly RetentionHold[];
  /** Receives the end of the records that are about to expire, before any of them is deleted. */
  readonly onExpiring?: (end: Offset) => Promise<void> | null;
  /** Returns the offset below which the surplus must go, because a replica's disk needs space. */
  readonly releasedEnd?: () => Offset;
}

export const noHolds: RetentionHolds = { holds: [] };

/** Health warns this long before the default retention deletes unread records. */
export const expiryWarningMs = 7 * 86_400_000;

/** Returns the distinct delays for which `heldLogStart` needs a start. */
export function delaysOf(holds: readonly RetentionHold[]): Millis[] {
  return [...new Set([0, ...holds.map(({ delayMs }) => delayMs)])];
}

/**
 * Returns the log start that retention allows under the holds. `expiredEnd` returns the start if
 * every record were younger by a delay. If that is 100 without a delay and 20 with the hold's, a
 * hold from offset 60 yields 60, and a hold from offset 5 yields 20.
 */
export function heldLogStart(
  holds: readonly RetentionHold[],
  expiredEnd: (delayMs: Millis) => Offset,
): Offset {
  let start = expiredEnd(0);
  for (const hold of holds) {
    start = Math.min(start, Math.max(expiredEnd(hold.delayMs), hold.firstOffset()));
  }
  return start;
}
