import { assert } from "@sordini/base";
import type { Entry, Index, IndexRange, Persist } from "@sordini/raft";

/**
 * The in-memory copy of the Raft log, including unsynced entries. Followers and brokers are served
 * from it without disk reads. Snapshots bound its size in both entries and bytes.
 */
export class EntryLog {
  /** The last index that is covered by a snapshot. */
  #base: Index;
  #entries: Entry[];

  constructor(base: Index, entries: readonly Entry[]) {
    this.#base = base;
    this.#entries = [...entries];
    assert((entries[0]?.index ?? base + 1) === base + 1, "the log does not start at its base");
  }

  get base(): Index {
    return this.#base;
  }

  get last(): Index {
    return this.#base + this.#entries.length;
  }

  /** Returns the entries in the range, all of which must be present. */
  range({ from, to }: IndexRange): readonly Entry[] {
    assert(
      from > this.#base,
      `entry ${from} has been compacted, the log starts after ${this.#base}`,
    );
    assert(to <= this.last, `entry ${to} is beyond the end of the log, ${this.last}`);
    return this.#entries.slice(from - this.#base - 1, to - this.#base);
  }

  apply({ restartAfter, truncateFrom, entries }: Persist): void {
    if (restartAfter !== null) {
      this.#base = restartAfter.index;
      this.#entries = [];
    }
    if (truncateFrom !== null) this.#entries.length = truncateFrom - this.#base - 1;
    for (const entry of entries) {
      assert(entry.index === this.last + 1, `I3: entry ${entry.index} after ${this.last}`);
      this.#entries.push(entry);
    }
  }

  compactTo(index: Index): void {
    if (index <= this.#base) return;
    this.#entries = this.#entries.slice(index - this.#base);
    this.#base = index;
  }
}
