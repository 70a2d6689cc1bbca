import type { ConsumedRecord } from "../types/consumer.ts";
import { rejected } from "../waiting.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { BatchIteration } from "./batch-iteration.ts";

type AnyRecord = ConsumedRecord<unknown, unknown>;

interface Current {
  readonly records: Iterator<AnyRecord, undefined>;
  readonly partition: AssignedPartition;
  /** If the partition's version differs, a seek or pause has discarded the remaining records. */
  readonly version: number;
  readonly nextOffset: number;
}

/** Flattens a `BatchIteration` into records. Buffered records are returned without waiting. */
export class RecordIteration implements AsyncIterableIterator<AnyRecord> {
  readonly #batches: BatchIteration;
  #current: Current | null = null;
  /** The pending `next` call. Concurrent calls queue behind it to preserve order. */
  #waiting: Promise<unknown> | null = null;

  constructor(batches: BatchIteration) {
    this.#batches = batches;
    batches.listen((batch, partition) => {
      const { version } = partition;
      const { firstOffset, nextOffset } = batch;
      partition.position = firstOffset;
      this.#current = { records: batch[Symbol.iterator](), partition, version, nextOffset };
    });
  }

  next(): Promise<IteratorResult<AnyRecord, undefined>> {
    if (this.#waiting !== null) {
      const next = (): Promise<IteratorResult<AnyRecord, undefined>> => this.next();
      return this.#waiting.then(next, next);
    }
    try {
      const record = this.#nextOfBatch();
      if (record !== null) return Promise.resolve({ done: false, value: record });
      const waiting = this.#nextBatch().finally(() => {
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
      partition.position = current.nextOffset;
    }
    this.#current = null;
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
