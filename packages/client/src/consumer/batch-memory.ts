import type { Timer, Timers } from "@sordini/base";
import { bufferStallMs, slowHandlersFraction } from "../limits.ts";
import type { Account } from "./open-batch.ts";

export interface BatchMemoryOptions {
  readonly timers: Timers;
  /** The limit for whole batches, and also the limit for the heads of batches. */
  readonly bytesMax: number;
  /** Like a retry, the batch of a paused partition frees no memory. */
  readonly hasPausedBatch: () => boolean;
  readonly onMeasured: () => void;
}

/**
 * Bounds the decompressed batches of all partitions. While whole batches fill the memory, the other
 * partitions wait if the application is quick, because it soon frees the memory. If it is slow,
 * they get only the head of a batch, which must then be decompressed again. For example, 16 of
 * 1,000 partitions hold a batch of 1 MiB, and each of the others holds 16 KiB of records.
 */
export class BatchMemory {
  readonly whole: Account = { bytes: 0 };
  readonly heads: Account = { bytes: 0 };
  /** The size of the records that have been read since the measurement began. */
  readBytes = 0;
  /** How many records wait for a retry. They free no memory, however quick other handlers are. */
  retries = 0;
  readonly #options: BatchMemoryOptions;
  #timer: Timer | null = null;
  #isSlow = false;

  constructor(options: BatchMemoryOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    return this.whole.bytes >= this.#options.bytesMax;
  }

  /**
   * Returns true if a batch or its head may be opened. A head has at least one record, so large
   * records can fill the memory for heads. That must not stop an application that is idle.
   */
  hasSpace(isIdle: boolean): boolean {
    return !this.isFull || (this.#isSlow && (isIdle || this.heads.bytes < this.#options.bytesMax));
  }

  /** Measures the application's speed for as long as the memory is full. */
  measureIfFull(): void {
    const { timers, bytesMax, hasPausedBatch, onMeasured } = this.#options;
    if (!this.isFull || this.#timer !== null) return;
    this.readBytes = 0;
    this.#timer = timers.after(bufferStallMs, () => {
      this.#timer = null;
      const isQuick = this.readBytes >= bytesMax * slowHandlersFraction && this.retries === 0;
      this.#isSlow = this.isFull && (!isQuick || hasPausedBatch());
      this.measureIfFull();
      onMeasured();
    });
  }

  close(): void {
    this.#timer?.cancel();
  }
}
