import { assert, Fifo } from "@sordini/base";
import type { CommittedLog, QueuedAppend } from "../journal/queued-append.ts";

/** A log whose latest appends are cached in memory. */
export interface TailedLog extends CommittedLog {
  /** The cached appends, oldest first. Only the directory's TailCache modifies this queue. */
  readonly tail: Fifo<QueuedAppend>;
}

/**
 * Caches the latest appends of all logs in a directory within one memory budget, so that followers
 * and caught-up consumers are served without a disk read or a copy. The oldest append is evicted
 * first. An unwritten append is never evicted, even over budget, because it has no other copy.
 */
export class TailCache {
  readonly #bytesMax: number;
  /** The appends of all logs, oldest first. A truncated one stays here until it is the oldest. */
  readonly #appends = new Fifo<QueuedAppend<TailedLog>>();
  #usedBytes = 0;
  #closedLogCount = 0;
  #slab = new Uint8Array(0);
  #slabUsed = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /**
   * Returns the bytes to cache for an append. A small view of a large buffer is copied, because it
   * would keep the whole buffer in memory. Small copies share slabs, each of which is collected
   * with its last append.
   */
  compacted(bytes: Uint8Array): Uint8Array {
    if (bytes.length * 4 >= bytes.buffer.byteLength) return bytes;
    // `Buffer.slice` would not copy.
    if (bytes.length > slabBytes / 4) return new Uint8Array(bytes);
    if (this.#slabUsed + bytes.length > this.#slab.length) {
      this.#slab = new Uint8Array(slabBytes);
      this.#slabUsed = 0;
    }
    const copy = this.#slab.subarray(this.#slabUsed, this.#slabUsed + bytes.length);
    copy.set(bytes);
    this.#slabUsed += bytes.length;
    return copy;
  }

  /** A cold append is not charged, because its log drops it as soon as it has been written. */
  add(append: QueuedAppend<TailedLog>): void {
    append.log.tail.push(append);
    if (append.isCold) return;
    this.#charge(append);
    this.evict();
  }

  #charge(append: QueuedAppend<TailedLog>): void {
    // Appends that share a buffer are consecutive, so the first is charged for the whole buffer.
    const { buffer } = append.bytes;
    append.tailCharge = this.#appends.last?.bytes.buffer === buffer ? 0 : buffer.byteLength;
    this.#usedBytes += append.tailCharge;
    this.#appends.push(append);
  }

  /** Evicts the oldest appends until the cache is within its budget or the oldest is unwritten. */
  evict(): void {
    while (this.#usedBytes > this.#bytesMax || this.#appends.length > appendsMax) {
      const oldest = this.#appends.first;
      if (oldest === undefined) return;
      if (!oldest.isWritten && !oldest.isDropped) return;
      this.#appends.shift();
      this.#usedBytes -= oldest.tailCharge;
      if (oldest.isDropped) continue;
      const shifted = oldest.log.tail.shift();
      assert(shifted === oldest, "a log's tail and the directory's are in the same order");
    }
  }

  /** Removes a log's appends below `end`. They count against the budget until they are evicted. */
  drop(tail: Fifo<QueuedAppend>, end = Number.POSITIVE_INFINITY): void {
    for (
      let append = tail.first;
      append !== undefined && append.baseOffset < end;
      append = tail.first
    ) {
      append.isDropped = true;
      tail.shift();
    }
  }

  /**
   * Drops the appends of a closed log. Each refers to the whole log, so if they waited for their
   * eviction, a broker with little traffic would keep thousands of deleted logs in memory.
   */
  forget(tail: Fifo<QueuedAppend>): void {
    this.drop(tail);
    if (++this.#closedLogCount % closedLogsPerSweep !== 0) return;
    this.#usedBytes = 0;
    for (const append of this.#appends.drain()) {
      if (!append.isDropped) this.#charge(append);
    }
  }
}

/** An append also takes about 250 bytes of heap, which is more than a small one's records. */
const appendsMax = 65_536;
/** A sweep visits all appends, which would be too slow for each log of a large topic. */
const closedLogsPerSweep = 64;
const slabBytes = 256 * 1024;
