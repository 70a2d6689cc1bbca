import type { Millis, Offset } from "@sordini/base";

/** A feature's request to keep the end of a log for longer than `retention.ms`. */
export interface RetentionHold {
  /** How much longer the records are kept. `retention.bytes` is never delayed. */
  readonly delayMs: Millis;
  /** Returns the first offset to keep. It is called right before a deletion is announced. */
  firstOffset(): Offset;
}

/**
 * Returns the log start that retention allows under a hold. `expired` is the start without the
 * hold, and `overdue` is the start if every record were `delayMs` younger. With 100 and 20, a hold
 * from offset 60 yields 60, and a hold from offset 5 yields 20.
 */
export function heldLogStart(
  hold: RetentionHold,
  { expired, overdue }: { readonly expired: Offset; readonly overdue: Offset },
): Offset {
  return Math.min(expired, Math.max(overdue, hold.firstOffset()));
}
