import { assert, type Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import { type BatchHeader, countsOf } from "@sordini/records";
import { AbortedIndex, type OffsetSpan, type TransactionIndex } from "@sordini/replication";
import type { AbortedLookup, ReadResult, StoredAborts } from "@sordini/storage";
import { abortedTransactionOf, groupByProducer } from "./aborted-transactions.ts";

/**
 * Tells which batches of a log are aborted, from the index in memory and from the log's index
 * files. A reader creates one before it starts, because it may still get batches from segments that
 * the cleaner replaces meanwhile. It then calls `load` after each read.
 */
export class AbortedBatches {
  readonly #recent: AbortedIndex;
  readonly #lookUpStored: AbortedLookup;
  /** The index files are used below this offset. */
  readonly #storedEnd: Offset;
  #loaded: OffsetSpan = { from: 0, to: 0 };
  /** The aborted transactions that overlap `#loaded`, by producer id and in offset order. */
  #byProducer = new Map<number, AbortedTransaction[]>();

  /** This takes constant time, because the rows are shared. */
  constructor({ aborted, oldestOpen }: TransactionIndex, stored: StoredAborts) {
    this.#recent = new AbortedIndex(aborted.rows);
    this.#storedEnd = Math.min(aborted.evictedEnd, oldestOpen);
    this.#lookUpStored = stored.lookup(this.#storedEnd);
  }

  /** True if no batch of the loaded read is aborted. */
  get isEmpty(): boolean {
    return this.#byProducer.size === 0;
  }

  /**
   * Prepares `transactionOf` for the batches of a read at `offset`. Returns a promise only if that
   * needs the disk. The result is false if the log has changed, so that the batches must not be
   * used. Rejects on a storage error.
   */
  load(offset: Offset, read: ReadResult): true | Promise<boolean> {
    const span = { from: offset, to: read.nextOffset };
    const install = (found: readonly AbortedTransaction[]): true => {
      this.#byProducer = groupByProducer(found);
      this.#loaded = span;
      return true;
    };
    if (offset >= this.#storedEnd) return install(this.#recent.overlapping(span));
    if (countsOf(read).transactionalBatches === 0) return install([]);
    return this.overlapping(span).then((found) => found !== null && install(found));
  }

  /**
   * Returns at least the aborted transactions that have a batch in `span` below the last stable
   * offset. The result is null if the log has changed (see `AbortedLookup`).
   */
  async overlapping(span: OffsetSpan): Promise<readonly AbortedTransaction[] | null> {
    const recent = this.#recent.overlapping(span);
    const to = Math.min(span.to, this.#storedEnd);
    if (span.from >= to) return recent;
    const stored = await this.#lookUpStored({ from: span.from, to });
    if (stored === null) return null;
    const markers = new Set(recent.map(({ markerOffset }) => markerOffset));
    return stored.filter(({ markerOffset }) => !markers.has(markerOffset)).concat(recent);
  }

  /** Returns the aborted transaction that a transactional data batch belongs to, if any. */
  transactionOf(
    header: Pick<BatchHeader, "producerId" | "baseOffset" | "nextOffset">,
  ): AbortedTransaction | undefined {
    const { nextOffset } = header;
    const { from, to } = this.#loaded;
    assert(from < nextOffset && nextOffset <= to, "I79: the batch must be in the loaded read");
    return abortedTransactionOf(this.#byProducer, header);
  }
}

/** Knows which batches of one read are aborted. */
export type LoadedAborts = Pick<AbortedBatches, "isEmpty" | "transactionOf">;
