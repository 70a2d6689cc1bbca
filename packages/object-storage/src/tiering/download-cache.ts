import { Budget, Fifo, type Millis, type Timer, type Timers } from "@sordini/base";

export interface DownloadCacheOptions {
  readonly timers: Timers;
  readonly bytesMax: number;
}

export interface Download<T> {
  /** The memory that the result needs. It is reserved before the download starts. */
  readonly sizeBytes: number;
  readonly run: () => Promise<T>;
  readonly onEvicted?: (value: T) => void;
}

interface Entry {
  readonly key: string;
  readonly sizeBytes: number;
  readonly result: Promise<unknown>;
  /** Null until the download has completed. */
  evict: (() => void) | null;
  /** Whether the entry is kept for a reader, and the timer that ends this. */
  isHeld: boolean;
  holdTimer?: Timer;
}

/** How long a download is kept for a reader that may never return. */
const holdMs: Millis = 2_000;
/** After the first reader has finished, the others that were woken with it get this long. */
const lingerMs: Millis = 5;
const downloadsMax = 32;
/**
 * Even a download of 100 bytes costs a few objects on the heap and a step in each search for a
 * block, so each is charged at least one such part of the cache.
 */
const entriesMax = 8192;

/**
 * Keeps immutable downloads in memory, and evicts the least recently used. Readers share downloads.
 * If the memory is all in use, downloads wait in order instead of evicting what has not been read
 * yet, so any number of readers makes progress. The limit is exceeded by at most one download.
 */
export class DownloadCache {
  readonly #timers: Timers;
  readonly #memory: Budget<null>;
  readonly #entries = new Map<string, Entry>();
  /** The entries that may be evicted, the least recently used first. */
  readonly #idle = new Set<Entry>();
  #idleBytes = 0;
  readonly #queued = new Fifo<() => void>();
  #running = 0;

  constructor({ timers, bytesMax }: DownloadCacheOptions) {
    this.#timers = timers;
    this.#memory = new Budget({ total: bytesMax });
  }

  /** Whether a download that no reader needs yet would leave enough for those that are needed. */
  get hasSpareCapacity(): boolean {
    const { used, total } = this.#memory;
    return used - this.#idleBytes < total / 2 && this.#running < downloadsMax / 2;
  }

  has(key: string): boolean {
    return this.#entries.has(key);
  }

  /** Returns the cached value, or downloads it. An error is not cached. */
  get<T>(key: string, download: Download<T>): Promise<T> {
    const known = this.#entries.get(key);
    if (known !== undefined) {
      this.touch(key);
      return known.result as Promise<T>;
    }
    const { promise: result, resolve } = Promise.withResolvers<T>();
    const sizeBytes = Math.max(download.sizeBytes, Math.floor(this.#memory.total / entriesMax));
    const entry = { key, sizeBytes, result, evict: null, isHeld: false };
    this.#entries.set(key, entry);
    this.#queued.push(() => resolve(this.#run(entry, download)));
    this.#startQueued();
    return result;
  }

  /** Marks an entry as recently used. */
  touch(key: string): void {
    const entry = this.#entries.get(key);
    if (entry !== undefined && this.#idle.delete(entry)) this.#idle.add(entry);
  }

  /** Keeps an unfinished download from being evicted until `release`, or for a few seconds. */
  hold(key: string): void {
    const entry = this.#entries.get(key);
    if (entry?.evict === null) entry.isHeld = true;
  }

  release(key: string): void {
    const entry = this.#entries.get(key);
    if (entry?.holdTimer === undefined || !entry.isHeld) return;
    entry.holdTimer.cancel();
    entry.isHeld = false;
    this.#keepFor(entry, lingerMs);
  }

  #keepFor(entry: Entry, durationMs: Millis): void {
    entry.holdTimer = this.#timers.after(durationMs, () => {
      entry.isHeld = false;
      this.#addIdle(entry);
      this.#startQueued();
    });
  }

  async #run<T>(entry: Entry, { run, onEvicted }: Download<T>): Promise<T> {
    this.#memory.acquire(null, entry.sizeBytes);
    this.#running += 1;
    try {
      const value = await run();
      entry.evict = () => onEvicted?.(value);
      if (entry.isHeld) this.#keepFor(entry, holdMs);
      else this.#addIdle(entry);
      return value;
    } catch (error) {
      this.#remove(entry);
      throw error;
    } finally {
      this.#running -= 1;
      this.#startQueued();
    }
  }

  #startQueued(): void {
    while (this.#queued.length > 0 && this.#running < downloadsMax) {
      for (const entry of this.#idle) {
        if (this.#memory.hasCapacity(null)) break;
        this.#remove(entry);
      }
      if (!this.#memory.hasCapacity(null)) return;
      this.#queued.shift()?.();
    }
  }

  #addIdle(entry: Entry): void {
    this.#idle.add(entry);
    this.#idleBytes += entry.sizeBytes;
  }

  #remove(entry: Entry): void {
    if (this.#idle.delete(entry)) this.#idleBytes -= entry.sizeBytes;
    this.#entries.delete(entry.key);
    this.#memory.release(null, entry.sizeBytes);
    entry.evict?.();
  }
}
