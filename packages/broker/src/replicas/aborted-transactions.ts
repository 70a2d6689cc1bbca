import type { AbortedTransaction } from "@sordini/model";
import type { BatchHeader } from "@sordini/records";

/** Groups transactions by producer id, each group in offset order. */
export function groupByProducer(
  aborted: readonly AbortedTransaction[],
): Map<number, AbortedTransaction[]> {
  const inOrder = aborted.toSorted((a, b) => a.markerOffset - b.markerOffset);
  return Map.groupBy(inOrder, ({ producerId }) => producerId);
}

/** Finds the transaction of a data batch in a result of `groupByProducer`. */
export function abortedTransactionOf(
  byProducer: ReadonlyMap<number, readonly AbortedTransaction[]>,
  { producerId, baseOffset }: Pick<BatchHeader, "producerId" | "baseOffset">,
): AbortedTransaction | undefined {
  const candidates = byProducer.get(producerId) ?? [];
  let low = 0;
  let high = candidates.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((candidates[middle] as AbortedTransaction).markerOffset <= baseOffset) low = middle + 1;
    else high = middle;
  }
  const next = candidates[low];
  return next !== undefined && next.firstOffset <= baseOffset ? next : undefined;
}
