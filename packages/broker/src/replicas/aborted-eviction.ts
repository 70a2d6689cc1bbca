import type { OffsetSpan, TransactionIndex } from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import { abortedInMemoryMax, abortedPerStore } from "../limits.ts";

// These functions decide when aborted transactions leave memory
// (docs/design/transactions.md#reading).

/**
 * Returns the next span whose aborted transactions should move to disk, or null. It ends with the
 * sealed segments, or after `abortedPerStore` markers, and waits until it has no open transaction.
 */
export function nextSpanToStore(
  { aborted, oldestOpen }: TransactionIndex,
  log: PartitionLog,
): OffsetSpan | null {
  if (aborted.size === 0) return null;
  const hasSealed = aborted.endOfFirst(1) <= log.activeSegmentBase;
  const sealedEnd = hasSealed ? log.activeSegmentBase : Infinity;
  const to = Math.min(sealedEnd, aborted.endOfFirst(abortedPerStore));
  if (to > Math.min(oldestOpen, log.durableEnd)) return null;
  return { from: aborted.evictedEnd, to };
}

/**
 * Bounds the index when storing cannot keep up: behind a hanging transaction, or in a long replay.
 * The log finds the dropped transactions again when a reader needs them.
 */
export function dropExcessAborted({ aborted }: TransactionIndex): void {
  if (aborted.size <= abortedInMemoryMax) return;
  aborted.evictBelow(aborted.endOfFirst(aborted.size - abortedPerStore));
}
