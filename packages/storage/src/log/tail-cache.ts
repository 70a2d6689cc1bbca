import { assert, Fifo } from "@sordini/base";
import type { CommittedLog, PlacedRun } from "../journal/placed-run.ts";

/** A log whose newest runs are in memory. */
export interface TailedLog extends CommittedLog {
  /** The oldest first. Only the directory's tail cache adds and evicts. */
  readonly tail: Fifo<PlacedRun>;
}

/**
 * Recent runs of all logs of a directory under one budget in bytes: followers and tailing consumers
 * are served from here, the very bytes that were appended. The oldest run of the directory goes
 * first; a run that is not yet written to its segment is never dropped, whatever the budget says,
 * since nobody else has it.
 */
export class TailCache {
  readonly #bytesMax: number;
  /** Over all logs, oldest first. A run that was truncated away stays until it is the oldest. */
  readonly #runs = new Fifo<PlacedRun<TailedLog>>();
  #usedBytes = 0;
  #slab = new Uint8Array(0);
  #slabUsed = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /**
   * The bytes to keep for a run: the same ones, unless they are a small view of a large buffer,
   * which would stay in memory as a whole. Small copies share slabs, which live and die with their
   * runs.
   */
  compacted(bytes: Uint8Array): Uint8Array {
    if (bytes.length * 4 >= bytes.buffer.byteLength) return bytes;
    if (bytes.length > slabBytes / 4) return new Uint8Array(bytes); // a Buffer's slice is a view
    if (this.#slabUsed + bytes.length > this.#slab.length) {
      this.#slab = new Uint8Array(slabBytes);
      this.#slabUsed = 0;
    }
    const copy = this.#slab.subarray(this.#slabUsed, this.#slabUsed + bytes.length);
    copy.set(bytes);
    this.#slabUsed += bytes.length;
    return copy;
  }

  add(run: PlacedRun<TailedLog>): void {
    // Runs that came in one buffer follow each other, so the first of them pays for all.
    const isSameBuffer = this.#runs.last?.bytes.buffer === run.bytes.buffer;
    run.tailCharge = isSameBuffer ? 0 : run.bytes.buffer.byteLength;
    this.#usedBytes += run.tailCharge;
    this.#runs.push(run);
    run.log.tail.push(run);
    this.evict();
  }

  /** Drops the oldest runs until the budget is kept, or the oldest is not written yet. */
  evict(): void {
    while (this.#usedBytes > this.#bytesMax) {
      const oldest = this.#runs.first;
      if (oldest === undefined) return;
      if (!oldest.isWritten && !oldest.isDropped) return;
      this.#runs.shift();
      this.#usedBytes -= oldest.tailCharge;
      if (oldest.isDropped) continue;
      const shifted = oldest.log.tail.shift();
      assert(shifted === oldest, "a log's tail and the directory's are in the same order");
    }
  }

  /** Forgets a log's runs, all or below `end`. Their memory counts until they are the oldest. */
  drop(tail: Fifo<PlacedRun>, end = Number.POSITIVE_INFINITY): void {
    for (let run = tail.first; run !== undefined && run.baseOffset < end; run = tail.first) {
      run.isDropped = true;
      tail.shift();
    }
  }
}

const slabBytes = 256 * 1024;
