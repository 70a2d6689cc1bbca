import type { AbortedTransaction, Offset } from "@sordini/base";
import { AbortedIndex, type OffsetSpan } from "./aborted-index.ts";

/** How many offsets one lookup in the index covers. */
const windowOffsets = 1024;

/**
 * Tells which batches of a log are aborted, according to its index at one moment. A reader takes
 * one before it starts. The cleaner may then remove ranges from the index, while the reader still
 * gets their batches from the files that the cleaner has replaced.
 */
export class AbortedBatches {
  readonly #index: AbortedIndex;
  /** Batches are looked up in offset order, so the transactions of one span are cached. */
  #window: OffsetSpan = { from: 0, to: 0 };
  /** The aborted transactions that overlap `#window`, by producer id. */
  #byProducer = new Map<number, AbortedTransaction[]>();

  /** This takes constant time, because the rows are shared. */
  constructor(index: AbortedIndex) {
    this.#index = new AbortedIndex(index.rows);
  }

  /** Returns false if no batch in the span is aborted. */
  overlaps(span: OffsetSpan): boolean {
    return this.#index.overlapping(span).length > 0;
  }

  /** Returns the aborted transaction that a transactional data batch belongs to, if any. */
  transactionOf(batch: {
    readonly producerId: number;
    readonly baseOffset: Offset;
  }): AbortedTransaction | undefined {
    const { producerId, baseOffset } = batch;
    if (baseOffset < this.#window.from || baseOffset >= this.#window.to) {
      this.#window = { from: baseOffset, to: baseOffset + windowOffsets };
      this.#byProducer = Map.groupBy(
        this.#index.overlapping(this.#window),
        (each) => each.producerId,
      );
    }
    const candidates = this.#byProducer.get(producerId) ?? [];
    return candidates.find(
      ({ firstOffset, markerOffset }) => firstOffset <= baseOffset && baseOffset < markerOffset,
    );
  }
}
