import type { Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import { iterateBatches, type LocatedBatch, readMarker } from "@sordini/records";
import { abortedPerFileMax, abortedScanBytes } from "../limits.ts";
import type { OffsetRange, ReadResult } from "../types.ts";
import type { AbortedRange } from "./aborted-file.ts";

/**
 * Finds the aborted transactions at the beginning of a range from the log's batches alone. The next
 * marker of its producer decides each batch, so a scan can start anywhere, but may have to read
 * beyond the range. A transaction's first offset is that of its first batch in the range.
 */
export class AbortedScan {
  readonly #from: Offset;
  /** The first offset of each producer's undecided transaction, oldest first. */
  readonly #open = new Map<number, Offset>();
  readonly #aborted: AbortedTransaction[] = [];
  /** The scan continues until every batch below this offset is decided. */
  #endMin: Offset;
  /** Transactions that begin at or above this offset are ignored. */
  #endMax: Offset;
  #scannedBytes = 0;
  /** Where the next read must start. */
  nextOffset: Offset;

  constructor({ from, to }: OffsetRange) {
    this.#from = from;
    this.nextOffset = from;
    this.#endMin = to;
    this.#endMax = to;
  }

  /** Applies the next batches. Returns the result, or null if it needs more batches. */
  add({ recordSets, sizeBytes, nextOffset }: ReadResult): AbortedRange | null {
    for (const bytes of recordSets) {
      for (const batch of iterateBatches(bytes)) this.#apply(bytes, batch);
    }
    this.nextOffset = nextOffset;
    this.#scannedBytes += sizeBytes;
    if (this.#aborted.length >= abortedPerFileMax)
      this.#endMax = Math.min(this.#endMax, nextOffset);
    if (this.#scannedBytes >= abortedScanBytes) this.#endMin = Math.min(this.#endMin, nextOffset);
    const [decidedEnd = nextOffset] = this.#open.values();
    if (decidedEnd < Math.min(this.#endMin, this.#endMax)) return null;
    const to = Math.min(decidedEnd, this.#endMax);
    const aborted = this.#aborted.filter(({ firstOffset }) => firstOffset < to);
    return { from: this.#from, to, aborted };
  }

  #apply(bytes: Uint8Array, batch: LocatedBatch): void {
    const { producerId, baseOffset, isControl, isTransactional, recordCount } = batch.header;
    const firstOffset = this.#open.get(producerId);
    if (firstOffset === undefined) {
      // As in the producer state, an empty batch opens no transaction.
      const opens = isTransactional && !isControl && recordCount > 0;
      if (opens && baseOffset < this.#endMax) this.#open.set(producerId, baseOffset);
    } else if (isControl) {
      this.#open.delete(producerId);
      if (readMarker(bytes, batch)?.result !== "abort") return;
      this.#aborted.push({ producerId, firstOffset, markerOffset: baseOffset });
    }
  }
}
