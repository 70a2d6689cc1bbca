import type { Millis } from "@sordini/base";
import { batchSliceMs } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { ConsumedRecord } from "../types/consumer.ts";
import { rejected } from "../retries/waiting.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { BatchIteration } from "./batch-iteration.ts";
import type { RecordIterator } from "./record.ts";

type AnyRecord = ConsumedRecord<unknown, unknown>;

/** Called when the position has passed the end of a batch that has no records to deliver there. */
type OnSkipped = (partition: AssignedPartition) => void;

interface Current {
  readonly records: RecordIterator;
  readonly partition: AssignedPartition;
  /** If the partition's version differs, a seek or pause has discarded the remaining records. */
  readonly version: number;
  readonly nextOffset: number;
}

/** A quick loop reads the clock once for this many records, because that is a notable cost. */
const recordsPerClockRead = 16;

/**
 * Flattens a `BatchIteration` into records. A slow loop leaves a batch after `batchSliceMs` if
 * another partition is waiting, and gets the rest later.
 */
export class RecordIteration implements AsyncIterableIterator<AnyRecord> {
  readonly #batches: BatchIteration;
  #current: Current | null = null;
  /** The pending `next` call. Concurrent calls queue behind it to preserve order. */
  #waiting: Promise<unknown> | null = null;
  readonly #runtime: Runtime;
  readonly #onSkipped: OnSkipped | undefined;
  #sliceStartMs: Millis = 0;
  /** The records that were delivered in this slice, and the count at which it is next checked. */
  #count = 0;
  #checkAtCount = 1;

  constructor(batches: BatchIteration, runtime: Runtime, onSkipped?: OnSkipped) {
    this.#onSkipped = onSkipped;
    this.#batches = batches;
    this.#runtime = runtime;
    batches.listen({
      onTaken: (batch, partition) => {
        const { version } = partition;
        const { firstOffset, nextOffset } = batch;
        partition.position = firstOffset;
        this.#current = { records: batch[Symbol.iterator](), partition, version, nextOffset };
        batches.setBusy(partition, true);
        this.#beginSlice();
      },
    });
  }

  next(): Promise<IteratorResult<AnyRecord, undefined>> {
    if (this.#waiting !== null) {
      const next = (): Promise<IteratorResult<AnyRecord, undefined>> => this.next();
      return this.#waiting.then(next, next);
    }
    try {
      const isSliceOver = this.#isSliceOver();
      const record = isSliceOver ? null : this.#nextOfBatch();
      if (record !== null) return Promise.resolve({ done: false, value: record });
      const waiting = (isSliceOver ? this.#nextSlice() : this.#nextBatch()).finally(() => {
        this.#waiting = null;
      });
      this.#waiting = waiting;
      return waiting;
    } catch (error) {
      this.#batches.stop();
      return rejected(error);
    }
  }

  async return(): Promise<IteratorResult<AnyRecord, undefined>> {
    this.#current = null;
    await this.#batches.return();
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  #beginSlice(): void {
    this.#sliceStartMs = this.#runtime.clock.monotonicMs();
    this.#count = 0;
    this.#checkAtCount = 1;
  }

  #isSliceOver(): boolean {
    if (++this.#count < this.#checkAtCount || this.#current?.records.isDone !== false) return false;
    this.#checkAtCount += Math.min(this.#count, recordsPerClockRead);
    return this.#runtime.clock.monotonicMs() - this.#sliceStartMs >= batchSliceMs;
  }

  async #nextSlice(): Promise<IteratorResult<AnyRecord, undefined>> {
    const { partition, version } = this.#current as Current;
    // A synchronous loop would otherwise never let the responses for other partitions arrive.
    await new Promise<void>((resolve) => this.#runtime.timers.soon(resolve));
    if (this.#batches.hasWaiting && partition.version === version) {
      this.#batches.putBackRest(partition, partition.position);
    }
    this.#beginSlice();
    try {
      const record = this.#nextOfBatch();
      return record === null ? await this.#nextBatch() : { done: false, value: record };
    } catch (error) {
      this.#batches.stop();
      throw error;
    }
  }

  #nextOfBatch(): AnyRecord | null {
    const current = this.#current;
    if (current === null || this.#batches.isOver) return null;
    const { partition, version, records } = current;
    if (partition.version === version) {
      const { value: record } = records.next();
      if (record !== undefined) {
        partition.position = record.offset + 1;
        return record;
      }
      const hasSkipped = partition.position < current.nextOffset;
      partition.position = current.nextOffset;
      if (hasSkipped) this.#onSkipped?.(partition);
    }
    this.#current = null;
    this.#batches.setBusy(partition, false);
    return null;
  }

  async #nextBatch(): Promise<IteratorResult<AnyRecord, undefined>> {
    for (;;) {
      const { done } = await this.#batches.next();
      if (done === true) return { done, value: undefined };
      const record = this.#nextOfBatch();
      if (record !== null) return { done: false, value: record };
    }
  }
}
