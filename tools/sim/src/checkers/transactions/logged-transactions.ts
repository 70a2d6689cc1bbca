import type { AbortedTransaction, TransactionResult } from "@sordini/model";
import { iterateBatches, type LocatedBatch, readMarker } from "@sordini/records";

/** A batch of records, and what became of it. A batch outside any transaction has committed. */
export interface ResolvedBatch extends LocatedBatch {
  readonly recordSet: Uint8Array;
  result: TransactionResult | "open";
}

export interface LoggedTransactions {
  /** The batches that hold records, without the markers. */
  readonly batches: readonly ResolvedBatch[];
  /** The aborted transactions, each from the first of its batches that still holds records. */
  readonly aborted: readonly AbortedTransaction[];
}

/**
 * Derives the result of each batch from the bytes of a log alone: the producer's next marker
 * decides. A control batch without a record counts as a commit, as it does for a consumer.
 */
export function resolveTransactions(recordSets: readonly Uint8Array[]): LoggedTransactions {
  const batches: ResolvedBatch[] = [];
  const aborted: AbortedTransaction[] = [];
  const open = new Map<number, ResolvedBatch[]>();
  for (const recordSet of recordSets) {
    for (const batch of iterateBatches(recordSet)) {
      const { producerId, baseOffset, isControl, isTransactional, recordCount } = batch.header;
      const undecided = open.get(producerId) ?? [];
      if (isControl) {
        const result = readMarker(recordSet, batch)?.result ?? "commit";
        for (const each of undecided) each.result = result;
        open.delete(producerId);
        const firstOffset = undecided[0]?.header.baseOffset;
        if (result !== "abort" || firstOffset === undefined) continue;
        aborted.push({ producerId, firstOffset, markerOffset: baseOffset });
      } else if (recordCount > 0) {
        const resolved: ResolvedBatch = {
          ...batch,
          recordSet,
          result: isTransactional ? "open" : "commit",
        };
        batches.push(resolved);
        if (isTransactional) open.set(producerId, [...undecided, resolved]);
      }
    }
  }
  return { batches, aborted };
}
