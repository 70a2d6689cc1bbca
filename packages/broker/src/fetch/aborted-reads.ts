import type { AbortedTransaction } from "@sordini/model";
import {
  attributesAt,
  baseOffsetAt,
  batchSizeAt,
  controlBit,
  nextOffsetAt,
  producerIdAt,
  transactionalBit,
} from "@sordini/records";
import type { ReadResult } from "@sordini/storage";
import type { FetchedPartition } from "../api.ts";
import type { LoadedAborts } from "../replicas/aborted-batches.ts";

// A client skips a producer's transactional batches from a listed offset to its next abort marker.
// If the cleaner had removed the marker of a listed transaction, the client would skip committed
// records too. The two functions below rule that out.

/**
 * Adds to a read the aborted transactions that have a batch in it. The cleaner removes those
 * batches before their marker, so such a transaction still has its marker in the files that were
 * read. `abortedBatches` must have loaded the read.
 *
 * The list is in the order of the batches, because kafkajs takes one entry from it per record.
 */
export function withAbortedTransactions(
  read: FetchedPartition,
  abortedBatches: LoadedAborts | null,
): FetchedPartition {
  if (abortedBatches === null || abortedBatches.isEmpty) return read;
  const aborted = abortedTransactionsIn(read, abortedBatches);
  return aborted.length === 0 ? read : { ...read, aborted };
}

/**
 * Returns true if the read lists a transaction without reaching its marker. The response must end
 * there, because the marker could be gone by the time of the next read.
 */
export function endsInsideAbortedTransaction({ aborted, nextOffset }: FetchedPartition): boolean {
  return aborted?.some(({ markerOffset }) => markerOffset >= nextOffset) === true;
}

/** Returns the aborted transactions that have a batch in a read that has been loaded. */
export function abortedTransactionsIn(
  { recordSets }: ReadResult,
  abortedBatches: LoadedAborts,
): AbortedTransaction[] {
  const byMarkerOffset = new Map<number, AbortedTransaction>();
  for (const bytes of recordSets) {
    for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) {
      const kind = attributesAt(bytes, at) & (transactionalBit | controlBit);
      if (kind !== transactionalBit) continue;
      const transaction = abortedBatches.transactionOf({
        producerId: producerIdAt(bytes, at),
        baseOffset: baseOffsetAt(bytes, at),
        nextOffset: nextOffsetAt(bytes, at),
      });
      if (transaction !== undefined) byMarkerOffset.set(transaction.markerOffset, transaction);
    }
  }
  return [...byMarkerOffset.values()];
}
