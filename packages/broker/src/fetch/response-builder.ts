import type { Budget, Offset } from "@sordini/base";
import type { FetchPartition, PartitionFailure } from "../api.ts";
import type { CursorPartition } from "./cursor-partition.ts";
import type { PartitionRead } from "./fetch-reader.ts";

/**
 * The next response of a fetch cursor: which partitions are in it, and how many bytes they account
 * for. Every batch in it is charged to the client's memory budget.
 */
export class ResponseBuilder<P extends FetchPartition> {
  readonly #memory: Budget;
  readonly #caller: string;
  /** The partitions that have a result, each with the offset at which its batches start. */
  readonly #partitions = new Map<CursorPartition<P>, Offset>();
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

  get partitions(): CursorPartition<P>[] {
    return [...this.#partitions.keys()];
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
    const { isLimited = false, ...fetched } = read;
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
    const startOffset = this.#partitions.get(partition);
    if (startOffset === undefined) return;
    const { sizeBytes } = partition;
    this.#partitions.delete(partition);
    this.sizeBytes -= sizeBytes;
    this.chargedBytes -= partition.chargedBytes;
    this.#availableBytes -= partition.availableBytes;
    partition.nextOffset = startOffset;
    partition.clear();
    this.#memory.release(this.#caller, sizeBytes);
  }

  /** Starts the next response. The caller must release the memory of this one once it is sent. */
  reset(): void {
    for (const partition of this.#partitions.keys()) partition.clear();
    this.#partitions.clear();
    this.sizeBytes = 0;
    this.chargedBytes = 0;
    this.#availableBytes = 0;
  }

  #include(partition: CursorPartition<P>): void {
    if (!this.#partitions.has(partition)) this.#partitions.set(partition, partition.nextOffset);
  }
}
