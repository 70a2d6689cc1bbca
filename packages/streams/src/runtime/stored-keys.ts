// Finds out whether a key has state in another partition. The changelogs say that even if the task
// runs on an instance that this one cannot reach.

import type { ClientApi } from "@sordini/client";
import { BloomFilter } from "../bloom-filter.ts";
import type { StoreDefinition } from "../contracts/plan.ts";
import type { Checkpoint } from "../contracts/task.ts";
import { bufferOf } from "../operators/codecs.ts";
import { pinsMax } from "../task/key-conventions.ts";
import { recordKeyOf, type Suspect } from "../task/key-placements.ts";

export interface TaskChanges {
  readonly task: { readonly partition: number };
  readonly checkpoint: Pick<Checkpoint, "changes">;
}

/** The size of the Bloom filter. With a million keys, one lookup in 1,200 reads a partition. */
const filterBytes = 4 << 20;

interface Entry {
  readonly partition: number;
  readonly storeKey: string;
  /** The key of the records that the entry belongs to. */
  readonly encodedKey: string;
  readonly isDeleted: boolean;
}

/**
 * Reads each changelog once into a Bloom filter, and later only its new records. It reads a
 * partition again only if the filter says that it may have a key.
 */
export class StoredKeys {
  readonly #client: ClientApi;
  readonly #signal: AbortSignal;
  readonly #filter = new BloomFilter(filterBytes);
  /** For each changelog, the offsets up to which the filter has the keys of its partitions. */
  readonly #offsets = new Map<string, number[]>();
  /** The live entries of the keys that a search has needed, so that one read of each is enough. */
  readonly #watched = new Map<string, Set<string>>();

  constructor(client: ClientApi, signal: AbortSignal) {
    this.#client = client;
    this.#signal = signal;
  }

  /**
   * Resolves to another partition with state, for each of the suspects that has one. `latest`
   * holds the instance's last checkpoints, which the changelogs may not show yet.
   */
  async locate(
    suspects: readonly Suspect[],
    latest: readonly TaskChanges[],
  ): Promise<Map<Suspect, number>> {
    if (this.#watched.size > 2 * pinsMax) this.#watched.clear();
    const found = new Map<Suspect, number>();
    const claimed = new Set(suspects.filter(({ claimedBy }) => claimedBy !== undefined));
    for (const store of new Set(suspects.flatMap(({ stores }) => stores))) {
      // The buffer of a join has no entries by key.
      if (store.format === undefined) continue;
      const own = suspects.filter(({ stores }) => stores.includes(store));
      const partitions = await this.#watch(store, own);
      const changes = changesByName(store, latest);
      for (const suspect of own) {
        const other = partitions.find((partition) => {
          const name = nameOf(store, partition, suspect.encodedKey);
          const live = new Set(this.#watched.get(name));
          for (const change of changes.get(name) ?? []) apply(live, change);
          return partition !== suspect.partition && live.size > 0;
        });
        if (other !== undefined) found.set(suspect, other);
        if (suspect.claimedBy === undefined) continue;
        const name = nameOf(store, suspect.claimedBy, suspect.encodedKey);
        if (this.#watched.has(name) || changes.has(name)) claimed.delete(suspect);
      }
    }
    for (const each of claimed) found.set(each, found.get(each) ?? (each.claimedBy as number));
    return found;
  }

  /** Watches the suspects in each partition that may have them. Resolves to all partitions. */
  async #watch(store: StoreDefinition, suspects: readonly Suspect[]): Promise<number[]> {
    const partitions = [...(await this.#catchUp(store)).keys()];
    const added = new Map<string, Set<string>>();
    const sources = new Map<number, { partition: number; from: number }>();
    for (const partition of partitions) {
      for (const { encodedKey } of suspects.filter((each) => each.partition !== partition)) {
        const name = nameOf(store, partition, encodedKey);
        if (this.#watched.has(name)) continue;
        if (!this.#filter.mayHave(`${partition} ${encodedKey}`)) continue;
        added.set(name, new Set());
        sources.set(partition, { partition, from: 0 });
      }
    }
    if (added.size === 0) return partitions;
    for await (const entry of this.#read(store, [...sources.values()])) {
      apply(added.get(nameOf(store, entry.partition, entry.encodedKey)), entry);
    }
    for (const [name, live] of added) this.#watched.set(name, live);
    // A key may have been deleted during a long read.
    await this.#catchUp(store);
    return partitions;
  }

  async #catchUp(store: StoreDefinition): Promise<number[]> {
    const topic = store.changelogTopic;
    let offsets = this.#offsets.get(topic);
    if (offsets === undefined) {
      const starts = await this.#client.admin().listOffsets([topic], "earliest");
      offsets = starts.map(() => 0);
      this.#offsets.set(topic, offsets);
    }
    const sources = offsets.map((from, partition) => ({ partition, from }));
    for await (const entry of this.#read(store, sources)) {
      const { partition, offset, encodedKey } = entry;
      apply(this.#watched.get(nameOf(store, partition, encodedKey)), entry);
      this.#filter.add(`${partition} ${encodedKey}`);
      offsets[partition] = offset + 1;
    }
    return offsets;
  }

  /** An open or aborted transaction also shows that a task has seen a key, so it counts too. */
  async *#read(
    store: StoreDefinition,
    partitions: readonly { readonly partition: number; readonly from: number }[],
  ): AsyncGenerator<Entry & { readonly offset: number }> {
    await using consumer = this.#client.consumer({
      stopAtEnd: true,
      outOfRange: "earliest",
      isolation: "read_uncommitted",
    });
    const sources = partitions.map((each) => ({ ...each, topic: store.changelogTopic }));
    for await (const record of consumer.subscribe(sources, { signal: this.#signal })) {
      const { partition, offset, key, value } = record;
      const storeKey = key === null ? "" : bufferOf(key).toString();
      const encodedKey = recordKeyOf(store, storeKey);
      if (encodedKey === null) continue;
      yield { partition, offset, storeKey, encodedKey, isDeleted: value === null };
    }
  }
}

function nameOf({ name }: StoreDefinition, partition: number, encodedKey: string): string {
  return `${name} ${partition} ${encodedKey}`;
}

function apply(live: Set<string> | undefined, { storeKey, isDeleted }: Entry): void {
  if (isDeleted) live?.delete(storeKey);
  else live?.add(storeKey);
}

function changesByName(store: StoreDefinition, checkpoints: readonly TaskChanges[]) {
  const entries = checkpoints.flatMap(({ task: { partition }, checkpoint }) =>
    [...(checkpoint.changes.get(store.name) ?? [])].flatMap(([storeKey, value]): Entry[] => {
      const encodedKey = recordKeyOf(store, storeKey);
      if (encodedKey === null) return [];
      return [{ partition, storeKey, encodedKey, isDeleted: value === null }];
    }),
  );
  return Map.groupBy(entries, ({ partition, encodedKey }) => nameOf(store, partition, encodedKey));
}
