import type { BatchHeader } from "@sordini/records";

interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** Recognizes the aborted batches of one response by their headers alone. */
export class AbortedBatchFilter {
  readonly #transactions: readonly AbortedTransaction[];
  /** The number of transactions whose first offset has been reached. */
  #reached = 0;
  /** The producers whose batches are aborted at the current offset. */
  readonly #producerIds = new Set<number>();

  constructor(transactions: readonly AbortedTransaction[]) {
    // Kafka lists them in the order of their markers.
    this.#transactions = transactions.toSorted((a, b) => a.firstOffset - b.firstOffset);
  }

  /** Returns whether the batch is aborted. Call it for every batch of the response, in order. */
  check({ nextOffset, producerId, isControl, isTransactional }: BatchHeader): boolean {
    for (;;) {
      const next = this.#transactions[this.#reached];
      if (next === undefined || next.firstOffset >= nextOffset) break;
      this.#producerIds.add(next.producerId);
      this.#reached++;
    }
    // A producer has one transaction at a time, so its next marker is the one that aborted it.
    if (isControl) this.#producerIds.delete(producerId);
    return isTransactional && this.#producerIds.has(producerId);
  }
}
