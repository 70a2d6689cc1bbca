// Finds out whether a key has state in another partition. The changelogs say that even if the task
// runs on an instance that this one cannot reach.

import type { ClientApi } from "@sordini/client";
import { parseScheduledKey, scheduledKeys } from "../contracts/operator.ts";
import type { StoreDefinition } from "../contracts/plan.ts";
import { bufferOf, parseStateKey, stateKeys } from "../operators/codecs.ts";
import { hashOf } from "../task/hashes.ts";
import type { Stray } from "../task/key-placements.ts";

/** The size of the Bloom filter. With a million keys, one lookup in 1,600 reads a partition. */
const filterBits = 2 ** 25;
const bitsPerKey = 3;

interface Entry {
  readonly partition: number;
  readonly offset: number;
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
  readonly #filter = new Uint8Array(filterBits / 8);
  /** For each changelog, the offsets up to which the filter has the keys of its partitions. */
  readonly #offsets = new Map<string, number[]>();

  constructor(client: ClientApi, signal: AbortSignal) {
    this.#client = client;
    this.#signal = signal;
  }

  /** Resolves to another partition with state, for each of the strays that has one. */
  async locate(strays: readonly Stray[]): Promise<Map<Stray, number>> {
    const found = new Map<Stray, number>();
    for (const store of new Set(strays.flatMap(({ stores }) => stores))) {
      // The buffer of a join has no entries by key.
      if (store.format === undefined) continue;
      const offsets = await this.#catchUp(store);
      for (const partition of offsets.keys()) {
        const candidates = strays.filter(
          (stray) =>
            !found.has(stray) &&
            stray.partition !== partition &&
            stray.stores.includes(store) &&
            bitsOf(partition, stray.encodedKey).every((bit) => this.#hasBit(bit)),
        );
        const keys = new Set(candidates.map(({ encodedKey }) => encodedKey));
        const stored = await this.#findStored(store, partition, keys);
        for (const stray of candidates) {
          if (stored.has(stray.encodedKey)) found.set(stray, partition);
        }
      }
    }
    return found;
  }

  #hasBit(bit: number): boolean {
    return ((this.#filter[bit >>> 3] as number) & (1 << (bit & 7))) !== 0;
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
    for await (const { partition, offset, encodedKey } of this.#read(store, sources)) {
      for (const bit of bitsOf(partition, encodedKey)) {
        this.#filter[bit >>> 3] = (this.#filter[bit >>> 3] as number) | (1 << (bit & 7));
      }
      offsets[partition] = offset + 1;
    }
    return offsets;
  }

  /** Resolves to those keys of which a partition has an entry that has not been deleted. */
  async #findStored(store: StoreDefinition, partition: number, keys: ReadonlySet<string>) {
    if (keys.size === 0) return keys;
    const live = new Map<string, string>();
    for await (const entry of this.#read(store, [{ partition, from: 0 }])) {
      if (entry.isDeleted) live.delete(entry.storeKey);
      else if (keys.has(entry.encodedKey)) live.set(entry.storeKey, entry.encodedKey);
    }
    return new Set(live.values());
  }

  /** An open or aborted transaction also shows that a task has seen a key, so it counts too. */
  async *#read(
    store: StoreDefinition,
    partitions: readonly { readonly partition: number; readonly from: number }[],
  ): AsyncGenerator<Entry> {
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

/** Returns null for an entry that does not hold the state of a key. */
function recordKeyOf({ format }: StoreDefinition, storeKey: string): string | null {
  if (format?.entries === "windows") {
    return storeKey.startsWith(scheduledKeys.from) ? parseScheduledKey(storeKey).id : null;
  }
  return storeKey.startsWith(stateKeys.from) ? parseStateKey(storeKey) : null;
}

/** Derives a key's bits in the filter from two parts of one hash. */
function bitsOf(partition: number, encodedKey: string): number[] {
  const hash = hashOf(`${partition} ${encodedKey}`);
  const [first, step] = [hash % filterBits, Math.floor(hash / filterBits)];
  return Array.from({ length: bitsPerKey }, (_, index) => (first + index * step) % filterBits);
}
