import { applyEntries, type CommittedEntry, type Image } from "@sordini/metadata";

type Applied = ReturnType<typeof applyEntries>;

/**
 * Replays each range of metadata entries once for all brokers while a cluster is being built. An
 * image is immutable and depends only on its offset, so the brokers can share it. A hundred
 * separate images of 100,000 partitions would not fit in one process.
 */
export class SharedReplay {
  #results: Map<string, Applied> | null = new Map();

  /** Has the same result as `applyEntries`. */
  apply(image: Image, entries: readonly CommittedEntry[]): Applied {
    if (this.#results === null) return applyEntries(image, entries);
    const range = `${entries[0]?.offset}..${entries.at(-1)?.offset}`;
    const applied = this.#results.get(range) ?? applyEntries(image, entries);
    this.#results.set(range, applied);
    return applied;
  }

  /** Stops sharing, so that each broker's replay can be measured. */
  end(): void {
    this.#results = null;
  }
}
