import type { Timer, Timers } from "@sordini/base";
import type { BatchIteration } from "../consumer/batch-iteration.ts";
import type { FetchedBatch } from "../consumer/record.ts";
import { bufferStallMs, slowHandlersFraction } from "../limits.ts";
import { Notifier } from "../retries/notifier.ts";
import type { Account, Backlog } from "./backlog.ts";

export interface BatchIntakeOptions {
  readonly timers: Timers;
  readonly iteration: BatchIteration;
  /** The limit for whole decompressed batches, and also the limit for the heads of batches. */
  readonly bytesMax: number;
  /** Whether records may wait for `minRecords`. */
  readonly recordsWait: boolean;
  /** Returns true if some backlog may have a task. */
  readonly hasReadyBacklog: () => boolean;
  /** Returns true if some task waits for a retry. */
  readonly hasPostponedTask: () => boolean;
}

/**
 * Decides how far `run` reads ahead of its handlers: when it takes a batch from the iteration, of
 * which partitions, and how much of that batch it keeps.
 *
 * A partition gets one batch at a time. When those fill the memory and the handlers are slow, the
 * other partitions get only the head of a batch. For example, 16 of 1,000 partitions hold a batch
 * of 1 MiB, and each of the others holds 16 KiB of records (docs/design/sdk.md#consumer).
 */
export class BatchIntake {
  readonly #options: BatchIntakeOptions;
  readonly #iteration: BatchIteration;
  readonly #whole: Account = { bytes: 0 };
  readonly #heads: Account = { bytes: 0 };
  readonly #demand = new Notifier();
  /** Measures the handlers' progress for as long as the memory for whole batches is full. */
  #timer: Timer | null = null;
  #startedBytes = 0;
  #isSlow = false;

  constructor(options: BatchIntakeOptions) {
    this.#options = options;
    this.#iteration = options.iteration;
  }

  /** Each partition's share of the memory. */
  get portionBytes(): number {
    return this.#options.bytesMax / this.#iteration.partitionCount;
  }

  /** Takes batches until the iteration is over. Rejects with the iteration's failure. */
  async fill(): Promise<void> {
    const iteration = this.#iteration;
    do {
      while (!this.#wantsBatch && !iteration.isOver) await this.#demand.next();
    } while ((await iteration.next()).done !== true);
  }

  /** Lets `fill` end. Call it when the iteration is over. */
  close(): void {
    this.#timer?.cancel();
    this.#demand.notify();
  }

  /** Adds a batch or its head to the backlog, whose partition then delivers no further batch. */
  admit(batch: FetchedBatch, backlog: Backlog): void {
    const { assigned } = backlog.ownership;
    this.#iteration.setBusy(assigned, true);
    if (this.#isFull) {
      const head = batch.head(this.portionBytes);
      backlog.add(head, this.#heads);
      if (head.nextOffset < batch.nextOffset) {
        this.#iteration.putBackRest(assigned, head.nextOffset);
      }
    } else {
      // Without a copy, a waiting record would keep its whole fetch response in memory.
      backlog.add(this.#options.recordsWait ? batch.head(Infinity) : batch, this.#whole);
      this.measureIfFull();
    }
  }

  /**
   * Requests the next batch of a backlog that has read its records, if memory allows. Its records
   * may still be waiting for their keys, but the next batch may have other keys.
   */
  onRead(backlog: Backlog): void {
    const wantsMore =
      !backlog.hasUnread &&
      (backlog.bytes < this.portionBytes / 2 || this.#whole.bytes < this.#options.bytesMax / 2);
    if (wantsMore) this.#requestBatch(backlog);
  }

  /** Requests the next batch of a backlog whose task of `runBatches` has taken all its records. */
  onGathered(backlog: Backlog): void {
    if (!backlog.hasUnread) this.#requestBatch(backlog);
    this.#demand.notify();
  }

  /** Counts records that a handler has received, which shows whether the handlers are slow. */
  onStarted(bytes: number): void {
    this.#startedBytes += bytes;
  }

  /** Wakes `fill` if it may take another batch. */
  checkDemand(): void {
    if (this.#wantsBatch) this.#demand.notify();
  }

  /**
   * Starts to measure the handlers if the memory is full. Quick handlers soon free the memory, and
   * would only lose time by decompressing twice.
   */
  measureIfFull(): void {
    const { timers, bytesMax, hasPostponedTask } = this.#options;
    if (!this.#isFull || this.#timer !== null || this.#iteration.isOver) return;
    this.#startedBytes = 0;
    this.#timer = timers.after(bufferStallMs, () => {
      this.#timer = null;
      const isQuick = this.#startedBytes >= bytesMax * slowHandlersFraction;
      // A partition that waits for a retry frees no memory, however quick the other handlers are.
      this.#isSlow = this.#isFull && (!isQuick || hasPostponedTask());
      this.measureIfFull();
      this.#demand.notify();
    });
  }

  #requestBatch(backlog: Backlog): void {
    this.#iteration.setBusy(backlog.ownership.assigned, false);
  }

  get #isFull(): boolean {
    return this.#whole.bytes >= this.#options.bytesMax;
  }

  get #wantsBatch(): boolean {
    if (!this.#isFull) return true;
    const { bytesMax, hasReadyBacklog } = this.#options;
    // A head has at least one record, so large records can exceed the sum of the portions.
    return this.#isSlow && (this.#heads.bytes < bytesMax || !hasReadyBacklog());
  }
}
