import type { Entry, Index } from "@sordini/raft";
import { smallSnapshotBytesMax } from "../limits.ts";

/**
 * Decides when to write a snapshot, and which snapshot to report to the core for compaction. The
 * interval grows with the size of the snapshot, so that the cost per entry does not grow with the
 * cluster (Raft dissertation, section 5.1.2).
 */
export class SnapshotSchedule {
  readonly #interval: { readonly entries: number; readonly bytes: number };
  #newest: Index;
  #writing = false;
  #entries = 0;
  #bytes = 0;
  /** The factor by which the last snapshot's size lengthens the interval. */
  #intervalFactor = 1;

  constructor(interval: { readonly entries: number; readonly bytes: number }, newest: Index) {
    this.#interval = interval;
    this.#newest = newest;
  }

  /** Counts applied entries; true when a snapshot should be taken right after them. */
  isDue(applied: readonly Entry[]): boolean {
    this.#entries += applied.length;
    for (const { body } of applied) if (body.kind === "records") this.#bytes += body.payload.length;
    const { entries, bytes } = this.#interval;
    const due =
      this.#entries >= entries * this.#intervalFactor ||
      this.#bytes >= bytes * this.#intervalFactor;
    return due && !this.#writing;
  }

  begin(): void {
    this.#writing = true;
    this.#entries = 0;
    this.#bytes = 0;
  }

  /** Records a written snapshot. Returns the previous one, up to which to compact, or null. */
  written({ index }: { readonly index: Index }, sizeBytes: number): Index | null {
    this.#writing = false;
    this.#intervalFactor = Math.max(1, sizeBytes / smallSnapshotBytesMax);
    const before = this.#newest;
    this.#newest = Math.max(before, index);
    return before === 0 ? null : before;
  }

  /** Records that a snapshot from the leader has replaced the state. */
  loaded(index: Index): void {
    this.#newest = index;
    this.#entries = 0;
    this.#bytes = 0;
  }
}
