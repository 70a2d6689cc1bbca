import type { Budget } from "@sordini/base";
import type { FetchedPartition, FetchPartition, PartitionFailure } from "../api.ts";
import type { CursorPartition } from "./cursor-partition.ts";
import type { PartitionRead } from "./fetch-reader.ts";
import { PartitionList } from "./partition-list.ts";

/**
 * The next response of a fetch cursor: which partitions are in it, and how many bytes they account
 * for. Every batch in it is charged to the client's memory budget.
 */
export class ResponseBuilder<P extends FetchPartition> {
  readonly #memory: Budget;
  readonly #caller: string;
  /** The partitions that have a result. */
  readonly #partitions = new PartitionList<CursorPartition<P>>("responseIndex");
  /** The size of all batches. */
  sizeBytes = 0;
  /** How much of the response's size limit is used up. */
  chargedBytes = 0;
  /** The bytes that are available to read, with each partition counted up to its own limit. */
  #availableBytes = 0;

  constructor(memory: Budget, caller: string) {
    this.#memory = memory;
    this.#caller = caller;
  }

  /** The partitions that have a result, in no particular order. It is a view, not a copy. */
  get partitions(): readonly CursorPartition<P>[] {
    return this.#partitions.items;
  }

  /**
   * Returns whether the wait for `minBytes` is over. As in Kafka, it ends when either the response
   * or the available data is large enough.
   */
  reaches(minBytes: number): boolean {
    return this.chargedBytes >= minBytes || this.#availableBytes >= minBytes;
  }

  /**
   * Adds the result of a read that was allowed `limitBytes`.
   *
   * Kafka fills a partition's limit to the last byte with a truncated batch, which clients discard.
   * Sordini omits those bytes but accounts for them, so that it returns the same whole batches at
   * the same time.
   */
  add(partition: CursorPartition<P>, read: PartitionRead, limitBytes: number): void {
    const isLimited = read.isLimited === true;
    const fetched = isLimited ? withoutLimit(read) : read;
    const bytes = isLimited ? Math.max(limitBytes, fetched.sizeBytes) : fetched.sizeBytes;
    this.#include(partition);
    partition.add(fetched);
    partition.isLimited ||= isLimited;
    this.#memory.acquire(this.#caller, fetched.sizeBytes);
    this.sizeBytes += fetched.sizeBytes;
    const allowedBytes = Math.max(0, partition.requested.bytesMax - partition.availableBytes);
    const availableBytes = Math.min(bytes, allowedBytes);
    partition.availableBytes += availableBytes;
    this.#availableBytes += availableBytes;
    if (partition.sizeBytes === 0) return;
    partition.chargedBytes += bytes;
    this.chargedBytes += bytes;
  }

  /** Replaces the partition's batches with an error. The client will fetch them again. */
  fail(partition: CursorPartition<P>, failure: PartitionFailure): void {
    this.discard(partition);
    this.#include(partition);
    partition.result = failure;
  }

  /** Takes the partition out of the response and moves it back to where its batches started. */
  discard(partition: CursorPartition<P>): void {
    if (partition.result === null) return;
    const { sizeBytes } = partition;
    this.#partitions.delete(partition);
    this.sizeBytes -= sizeBytes;
    this.chargedBytes -= partition.chargedBytes;
    this.#availableBytes -= partition.availableBytes;
    partition.nextOffset = partition.resultStartOffset;
    partition.clear();
    this.#memory.release(this.#caller, sizeBytes);
  }

  /** Starts the next response. The caller must release the memory of this one once it is sent. */
  reset(): void {
    const { items } = this.#partitions;
    for (let last = items.at(-1); last !== undefined; last = items.at(-1)) {
      this.#partitions.delete(last);
      last.clear();
    }
    this.sizeBytes = 0;
    this.chargedBytes = 0;
    this.#availableBytes = 0;
  }

  #include(partition: CursorPartition<P>): void {
    if (partition.result === null) partition.resultStartOffset = partition.nextOffset;
    this.#partitions.add(partition);
  }
}

function withoutLimit(read: PartitionRead): FetchedPartition {
  const { isLimited: _isLimited, ...fetched } = read;
  return fetched;
}
