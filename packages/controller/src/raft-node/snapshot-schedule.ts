import type { Entry, Index } from "@sordini/raft";

/** Decides when to write a snapshot, and which snapshot to report to the core for compaction. */
export class SnapshotSchedule {
  readonly #interval: { readonly entries: number; readonly bytes: number };
  #newest: Index;
  #writing = false;
  #entries = 0;
  #bytes = 0;

  constructor(interval: { readonly entries: number; readonly bytes: number }, newest: Index) {
    this.#interval = interval;
    this.#newest = newest;
  }

  /** Counts applied entries; true when a snapshot should be taken right after them. */
  isDue(applied: readonly Entry[]): boolean {
    this.#entries += applied.length;
    for (const { body } of applied) if (body.kind === "records") this.#bytes += body.payload.length;
    const due = this.#entries >= this.#interval.entries || this.#bytes >= this.#interval.bytes;
    return due && !this.#writing;
  }

  begin(): void {
    this.#writing = true;
    this.#entries = 0;
    this.#bytes = 0;
  }

  /** Records a written snapshot. Returns the previous one, up to which to compact, or null. */
  written(index: Index): Index | null {
    this.#writing = false;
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
