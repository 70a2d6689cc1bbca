import type { Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";

/** The offsets from `from` up to, but not including, `to`. */
export interface OffsetSpan {
  readonly from: Offset;
  readonly to: Offset;
}

/** The position of each field within a row. `AbortedIndex.add` explains `oldestOpen`. */
const column = { producerId: 0, firstOffset: 1, markerOffset: 2, oldestOpen: 3 } as const;
/** The number of cells in a row. */
export const abortedColumns = 4;

const noRows = new Float64Array(0);

/**
 * The recent aborted transactions of one log, in the order of their markers (I38). They are rows of
 * one typed array. A row never changes once it is written, which lets a snapshot share the array.
 */
export class AbortedIndex {
  #cells: Float64Array;
  /** The rows in use are the cells from `#start` up to `#end`. */
  #start = 0;
  #end: number;
  #evictedEnd: Offset;

  /** `rows` must come from the `rows` of another index. They are not modified. */
  constructor(rows: Float64Array = noRows, evictedEnd: Offset = 0) {
    this.#evictedEnd = evictedEnd;
    this.#cells = rows;
    this.#end = rows.length;
  }

  /** The index is complete only from this offset on. The log's index files cover the rest. */
  get evictedEnd(): Offset {
    return this.#evictedEnd;
  }

  get size(): number {
    return (this.#end - this.#start) / abortedColumns;
  }

  /** A view of the current rows, which later changes of the index do not affect. */
  get rows(): Float64Array {
    return this.#cells.subarray(this.#start, this.#end);
  }

  /**
   * Adds the transaction with the newest marker. `oldestOpen` is the first offset of the oldest
   * transaction that was open just before that marker. No later row can begin below it.
   */
  add({ producerId, firstOffset, markerOffset }: AbortedTransaction, oldestOpen: Offset): void {
    if (this.#end === this.#cells.length) this.#reallocate();
    this.#cells.set([producerId, firstOffset, markerOffset, oldestOpen], this.#end);
    this.#end += abortedColumns;
  }

  /** Returns the transactions that begin below `to` and have their marker at or above `from`. */
  overlapping({ from, to }: OffsetSpan): AbortedTransaction[] {
    const cells = this.#cells;
    const found: AbortedTransaction[] = [];
    for (let row = this.#firstRowFrom(from); row < this.#end; row += abortedColumns) {
      const oldestOpen = cells[row + column.oldestOpen] as number;
      if (oldestOpen >= to) break;
      const firstOffset = cells[row + column.firstOffset] as number;
      if (firstOffset >= to) continue;
      const producerId = cells[row + column.producerId] as number;
      const markerOffset = cells[row + column.markerOffset] as number;
      found.push({ producerId, firstOffset, markerOffset });
    }
    return found;
  }

  /** Returns the offset after the first `count` markers, or Infinity if there are fewer. */
  endOfFirst(count: number): Offset {
    if (count > this.size) return Infinity;
    const row = this.#start + (count - 1) * abortedColumns;
    return (this.#cells[row + column.markerOffset] as number) + 1;
  }

  /** Like `removeBelow`, for transactions whose batches are still in the log. */
  evictBelow(offset: Offset): void {
    this.#evictedEnd = Math.max(this.#evictedEnd, offset);
    this.removeBelow(offset);
  }

  /** Removes the transactions whose markers are below `offset`. */
  removeBelow(offset: Offset): void {
    const start = this.#firstRowFrom(offset);
    if (start === this.#start) return;
    this.#start = start;
    if (this.#start > this.#cells.length / 2) this.#reallocate();
  }

  /** Returns the first cell of the first row whose marker is at or above `offset`. */
  #firstRowFrom(offset: Offset): number {
    let low = 0;
    let high = this.size;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const row = this.#start + middle * abortedColumns;
      const markerOffset = this.#cells[row + column.markerOffset] as number;
      if (markerOffset < offset) low = middle + 1;
      else high = middle;
    }
    return this.#start + low * abortedColumns;
  }

  /** Moves the rows to a new array that has 50% spare capacity. */
  #reallocate(): void {
    const { rows, size } = this;
    this.#cells = new Float64Array((Math.floor(size * 1.5) + 1) * abortedColumns);
    this.#cells.set(rows);
    this.#start = 0;
    this.#end = rows.length;
  }
}
