import { Fifo, type Offset } from "@sordini/base";
import type { TransactionResult } from "@sordini/model";
import { AbortedIndex } from "./aborted-index.ts";

/** An immutable copy of the transactions in a committed prefix of a log. */
export interface TransactionSnapshot {
  /** The first offset of each producer's open transaction, oldest first. */
  readonly open: ReadonlyMap<number, Offset>;
  /** See `AbortedIndex.rows`. */
  readonly abortedRows: Float64Array;
  /** See `AbortedIndex.evictedEnd`. */
  readonly evictedEnd: Offset;
}

/** A transaction in one log. */
export interface TransactionStart {
  readonly producerId: number;
  readonly firstOffset: Offset;
}

/** The marker of a transaction that was the oldest open one, and so held back the stable offset. */
interface Release {
  readonly firstOffset: Offset;
  readonly markerOffset: Offset;
}

/**
 * The open and the aborted transactions of one log. It is part of the producer state, and like the
 * rest of that state it is derived from the log's batches alone (I38;
 * docs/design/transactions.md#reading).
 */
export class TransactionIndex {
  readonly aborted: AbortedIndex;
  /** The first offset of each producer's open transaction. Insertion order is offset order. */
  readonly #open: Map<number, Offset>;
  /**
   * The markers that will raise the last stable offset once they are committed. A snapshot does not
   * need them, because it covers only committed batches.
   */
  readonly #releases = new Fifo<Release>();
  /** The abort markers that are not committed yet. `aborted` may already have evicted them. */
  readonly #aborts = new Fifo<TransactionStart & Release>();

  constructor(snapshot?: TransactionSnapshot) {
    this.#open = new Map(snapshot?.open);
    this.aborted = new AbortedIndex(snapshot?.abortedRows, snapshot?.evictedEnd);
  }

  get isEmpty(): boolean {
    return this.#open.size === 0 && this.aborted.size === 0 && this.aborted.evictedEnd === 0;
  }

  /** The producer of the oldest open transaction, or undefined if none is open. */
  get oldestProducerId(): number | undefined {
    return this.#open.keys().next().value;
  }

  /** Returns the first offset of the producer's open transaction, or undefined if it has none. */
  firstOffsetOf(producerId: number): Offset | undefined {
    return this.#open.get(producerId);
  }

  /** Applies a batch of transactional records. The first one opens the transaction. */
  write(producerId: number, baseOffset: Offset): void {
    if (!this.#open.has(producerId)) this.#open.set(producerId, baseOffset);
  }

  /** Applies a marker. With a null `result`, the transaction ends and nothing is aborted. */
  end(producerId: number, markerOffset: Offset, result: TransactionResult | null): void {
    const firstOffset = this.#open.get(producerId);
    if (firstOffset === undefined) return;
    const oldestOpen = this.oldestOpen;
    this.#open.delete(producerId);
    if (firstOffset === oldestOpen) this.#releases.push({ firstOffset, markerOffset });
    if (result === "abort") this.aborted.add({ producerId, firstOffset, markerOffset }, oldestOpen);
    if (result === "abort") this.#aborts.push({ producerId, firstOffset, markerOffset });
  }

  /**
   * Returns the transactions that begin below the high watermark, and have either no marker or an
   * abort marker that is not committed yet. Even an uncommitted commit marker proves the decision.
   */
  unfinishedAt(highWatermark: Offset): TransactionStart[] {
    if (this.advanceTo(highWatermark) === highWatermark) return [];
    const open = Array.from(this.#open, ([producerId, firstOffset]) => ({
      producerId,
      firstOffset,
    }));
    return [...this.#aborts, ...open].filter(({ firstOffset }) => firstOffset < highWatermark);
  }

  /**
   * Returns the last stable offset for a high watermark, which must not decrease between calls. A
   * transaction holds that offset back until its marker is committed, because an uncommitted marker
   * can still be truncated (I33).
   */
  advanceTo(highWatermark: Offset): Offset {
    const releases = this.#releases;
    while (releases.first !== undefined && releases.first.markerOffset < highWatermark) {
      releases.shift();
    }
    while ((this.#aborts.first?.markerOffset ?? Infinity) < highWatermark) this.#aborts.shift();
    return Math.min(highWatermark, releases.first?.firstOffset ?? this.oldestOpen);
  }

  snapshot(): TransactionSnapshot {
    const { rows, evictedEnd } = this.aborted;
    return { open: new Map(this.#open), abortedRows: rows, evictedEnd };
  }

  /** The first offset of the oldest transaction that has no marker yet, or Infinity. */
  get oldestOpen(): Offset {
    return this.#open.size === 0 ? Infinity : (this.#open.values().next().value as Offset);
  }
}
