import { type Rng, randomBelow } from "@sordini/base";
import {
  compareKeys,
  type KeyRange,
  type KeyValue,
  type KeyValueOperation,
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreLocation,
} from "@sordini/storage";

export interface MemoryKeyValueOptions {
  /** Decides how many of the in-flight batches survive a crash. */
  readonly rng: Rng;
  /** Simulates the duration of a sync. By default a sync completes immediately. */
  readonly sync?: () => Promise<void>;
  /** Called before a store is opened. It may throw to simulate an error other than corruption. */
  readonly onOpen?: () => void | Promise<void>;
}

/**
 * A model of a LevelDB directory, whose contents outlive the process that opened it. `crash` may
 * lose unsynced batches. The `lose...` methods reproduce how LevelDB was observed to handle corrupt
 * files: it drops data and opens without an error.
 */
export class MemoryKeyValueStoreLocation implements KeyValueStoreLocation {
  readonly #options: MemoryKeyValueOptions;
  /** The pairs sorted by key, or null if there is no store. */
  #pairs: readonly KeyValue[] | null = null;
  #open: MemoryKeyValueStore | null = null;
  #failure: KeyValueStoreError | null = null;
  #quarantineCount = 0;

  constructor(options: MemoryKeyValueOptions) {
    this.#options = options;
  }

  async open({ createIfMissing }: { createIfMissing: boolean }): Promise<KeyValueStore | null> {
    await this.#options.onOpen?.();
    if (this.#open !== null) throw new KeyValueStoreError("LOCKED", "the store is already open");
    if (this.#failure !== null) throw this.#failure;
    if (this.#pairs === null && !createIfMissing) return null;
    this.#pairs ??= [];
    this.#open = new MemoryKeyValueStore({
      read: () => this.#pairs ?? [],
      write: (pairs) => {
        this.#pairs = pairs;
      },
      sync: this.#options.sync ?? (async () => undefined),
      release: () => {
        this.#open = null;
      },
    });
    return this.#open;
  }

  async quarantine(): Promise<string | null> {
    if (this.#open !== null) throw new KeyValueStoreError("LOCKED", "the store is still open");
    if (this.#pairs === null && this.#failure === null) return null;
    this.#pairs = null;
    this.#failure = null;
    this.#quarantineCount += 1;
    return `the store.damaged-${this.#quarantineCount}`;
  }

  /**
   * The synced pairs sorted by key, or null if there is no store. Each change creates a new array.
   */
  get durable(): readonly KeyValue[] | null {
    return this.#pairs;
  }

  /** Replaces the content of the closed store with an earlier value of `durable`. */
  restore(pairs: readonly KeyValue[] | null): void {
    this.#pairs = pairs;
  }

  /** Simulates a power loss, which keeps a random prefix of the unsynced batches. */
  crash(): void {
    this.#open?.crash(this.#options.rng);
  }

  /** Simulates a bit flip in the write-ahead log, which lost 134 of 1,000 keys in an experiment. */
  loseKeys(range: KeyRange): void {
    this.#pairs = (this.#pairs ?? []).filter(
      ({ key }) => compareKeys(key, range.from) < 0 || compareKeys(key, range.end) >= 0,
    );
  }

  /** Simulates a bit flip in a table file, after which one key is missing. */
  loseKey(lost: Uint8Array): void {
    this.#pairs = (this.#pairs ?? []).filter(({ key }) => compareKeys(key, lost) !== 0);
  }

  /** Simulates the loss of the write-ahead log, after which the store opens empty. */
  loseContent(): void {
    this.#pairs = [];
  }

  /** Simulates the loss of the CURRENT file, after which LevelDB finds no store. */
  loseStore(): void {
    this.#pairs = null;
  }

  /** Simulates the loss of the manifest or a table file. Opening fails until a quarantine. */
  failOpening(reason: string): void {
    this.#failure = new KeyValueStoreError("CORRUPTED", reason);
  }

  /** Simulates a bit flip that LevelDB does not detect. */
  replaceValue(key: Uint8Array, value: Uint8Array): void {
    this.#pairs = merge(this.#pairs ?? [], [{ kind: "put", key, value }]);
  }
}

interface Content {
  read(): readonly KeyValue[];
  write(pairs: readonly KeyValue[]): void;
  sync(): Promise<void>;
  release(): void;
}

class MemoryKeyValueStore implements KeyValueStore {
  readonly #content: Content;
  #unsynced: (readonly KeyValueOperation[])[] = [];
  #tail: Promise<void> = Promise.resolve();
  #closed = false;
  #crashed = false;

  constructor(content: Content) {
    this.#content = content;
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    this.#mustBeOpen();
    const pairs = this.#visible();
    const pair = pairs[lowerBound(pairs, key)];
    return pair !== undefined && compareKeys(pair.key, key) === 0 ? pair.value.slice() : undefined;
  }

  async *iterate({ from, end }: KeyRange): AsyncIterable<KeyValue> {
    this.#mustBeOpen();
    for (const { key, value } of this.#visible()) {
      if (compareKeys(key, from) < 0 || compareKeys(key, end) >= 0) continue;
      yield { key: key.slice(), value: value.slice() };
    }
  }

  async batch(operations: readonly KeyValueOperation[]): Promise<void> {
    this.#mustBeOpen();
    this.#unsynced.push(operations.map(copyOperation));
    this.#tail = this.#tail.then(() => this.#syncOldest());
    await this.#tail;
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.#tail.catch(() => undefined); // The caller of `batch` has received the error.
    if (!this.#crashed) this.#content.release();
  }

  crash(rng: Rng): void {
    const survivors = this.#unsynced.slice(0, randomBelow(rng, this.#unsynced.length + 1));
    for (const batch of survivors) this.#content.write(merge(this.#content.read(), batch));
    this.#unsynced = [];
    this.#closed = true;
    this.#crashed = true;
    this.#content.release();
  }

  async #syncOldest(): Promise<void> {
    await this.#content.sync();
    const batch = this.#unsynced.shift();
    // A crash has consumed the batch, and the process that waits for this sync no longer exists.
    if (batch === undefined) throw new KeyValueStoreError("OTHER", "the store crashed");
    this.#content.write(merge(this.#content.read(), batch));
  }

  #visible(): readonly KeyValue[] {
    return this.#unsynced.reduce(merge, this.#content.read());
  }

  #mustBeOpen(): void {
    if (this.#closed) throw new KeyValueStoreError("CLOSED", "the store is closed");
  }
}

function copyOperation(operation: KeyValueOperation): KeyValueOperation {
  const key = operation.key.slice();
  if (operation.kind === "delete") return { kind: "delete", key };
  return { kind: "put", key, value: operation.value.slice() };
}

function merge(
  pairs: readonly KeyValue[],
  operations: readonly KeyValueOperation[],
): readonly KeyValue[] {
  const merged = [...pairs];
  for (const operation of operations) {
    const index = lowerBound(merged, operation.key);
    const found = merged[index];
    const exists = found !== undefined && compareKeys(found.key, operation.key) === 0;
    const replacement =
      operation.kind === "put" ? [{ key: operation.key, value: operation.value }] : [];
    merged.splice(index, exists ? 1 : 0, ...replacement);
  }
  return merged;
}

/** Returns the index of the first pair whose key is not less than `key`. */
function lowerBound(pairs: readonly KeyValue[], key: Uint8Array): number {
  let low = 0;
  let high = pairs.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareKeys((pairs[middle] as KeyValue).key, key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
