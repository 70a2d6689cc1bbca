import { assert } from "@sordini/base";
import type {
  CopyStamp,
  StoreChanges,
  StoreCopy,
  StorePartition,
  StoreProvider,
} from "../contracts/store.ts";
import type { Changelog } from "./changelogs.ts";
import { hasAllTombstones } from "./stamps.ts";

/** A hydration counts as long if its changelog spans at least this many offsets. */
const longHydrationOffsets = 50_000;

/**
 * The only writer of one copy. Its methods update `stamp` immediately and queue their disk writes
 * in order, so a task can take the copy over from the changelog reader, or hand it back, without
 * waiting. After a failure, every later operation fails too, because it would leave a gap.
 */
export class CopyWriter {
  readonly #stores: StoreProvider;
  readonly #target: StorePartition;
  #copy: StoreCopy | null = null;
  #stamp: CopyStamp | null = null;
  #staged = new Map<string, string | null>();
  /** The oldest lookup of the changelog whose end offset the copy has not reached yet. */
  #goal: Changelog | null = null;
  #lastOperation: Promise<void> = Promise.resolve();
  #resets = 0;

  constructor(stores: StoreProvider, target: StorePartition) {
    this.#stores = stores;
    this.#target = target;
  }

  /** Describes the copy with its staged and queued changes. It is null for a new or closed copy. */
  get stamp(): CopyStamp | null {
    return this.#stamp;
  }

  /** Increases whenever the copy is emptied, which makes its earlier stamps meaningless. */
  get resets(): number {
    return this.#resets;
  }

  get copy(): StoreCopy {
    assert(this.#copy !== null, "The store is closed");
    return this.#copy;
  }

  /** Opens the copy unless it is open. */
  open(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#copy !== null) return;
      this.#copy = await this.#stores.open(this.#target);
      this.#stamp = this.#copy.stamp;
    });
  }

  /** Empties the open copy, and sets its offset to the start of `changelog`. */
  reset({ topicId, startOffset, endOffset, atMs }: Changelog, layout: string): Promise<void> {
    this.#replaceStamp({ topicId, layout, nextOffset: startOffset, currentAtMs: atMs });
    const expectsLongHydration = endOffset - startOffset >= longHydrationOffsets;
    return this.#enqueue(async () => {
      // A copy that is already empty is opened again only to pass the hint.
      if (this.copy.stamp === null && !expectsLongHydration) return;
      await this.#deleteCopy();
      this.#copy = await this.#stores.open(this.#target, { expectsLongHydration });
    });
  }

  /** Adds a change to the next `flush`. Call `advance` before the current tick ends. */
  stage(key: string, value: string | null): void {
    this.#staged.set(key, value);
  }

  /** Notes that all changes below `offset` have been staged or written. `epoch` wrote the last. */
  advance(offset: number, epoch?: number): void {
    const stamp = this.#stamp;
    assert(stamp !== null, "A new copy must be reset before it is written");
    const nextOffset = Math.max(offset, stamp.nextOffset);
    let { currentAtMs } = stamp;
    if (this.#goal !== null && hasAllTombstones(nextOffset, this.#goal)) {
      currentAtMs = this.#goal.atMs;
      this.#goal = null;
    }
    if (nextOffset === stamp.nextOffset && currentAtMs === stamp.currentAtMs) return;
    const leaderEpoch = nextOffset > stamp.nextOffset ? epoch : stamp.leaderEpoch;
    this.#stamp = { ...stamp, nextOffset, leaderEpoch, currentAtMs };
  }

  /**
   * Sets the stamp's `currentAtMs` to the time of this lookup, once the copy has reached the
   * lookup's end offset. A task's own write does not prove that the copy is current, because
   * another instance may have taken the task over since that commit.
   */
  confirm(changelog: Changelog): void {
    const nextOffset = this.#stamp?.nextOffset ?? 0;
    if (this.#goal === null || hasAllTombstones(nextOffset, changelog)) this.#goal = changelog;
    this.advance(nextOffset);
  }

  /** Writes the staged changes and the stamp. */
  flush(): Promise<void> {
    const changes = this.#staged;
    this.#staged = new Map();
    return this.#write(changes);
  }

  /** Writes the changes of a task's commit. */
  apply(changes: StoreChanges, nextOffset: number, leaderEpoch?: number): Promise<void> {
    assert(this.#staged.size === 0, "A task writes to a store that is being hydrated");
    this.advance(nextOffset, leaderEpoch);
    return this.#write(changes);
  }

  delete(): Promise<void> {
    this.#replaceStamp(null);
    return this.#enqueue(() => this.#deleteCopy());
  }

  /** Waits for the queued operations, whose callers receive their errors, and closes the copy. */
  async close(): Promise<void> {
    await Promise.allSettled([this.#lastOperation]);
    this.#replaceStamp(null);
    await this.#closeCopy();
  }

  #replaceStamp(stamp: CopyStamp | null): void {
    this.#resets++;
    this.#stamp = stamp;
    this.#staged = new Map();
    this.#goal = null;
  }

  #write(changes: StoreChanges): Promise<void> {
    const stamp = this.#stamp;
    return this.#enqueue(async () => {
      if (stamp === null || (changes.size === 0 && stamp === this.copy.stamp)) return;
      await this.copy.write(changes, stamp);
    });
  }

  async #deleteCopy(): Promise<void> {
    await this.#closeCopy();
    await this.#stores.delete(this.#target);
  }

  async #closeCopy(): Promise<void> {
    const copy = this.#copy;
    this.#copy = null;
    await copy?.close();
  }

  #enqueue(operation: () => Promise<void>): Promise<void> {
    this.#lastOperation = this.#lastOperation.then(operation);
    return this.#lastOperation;
  }
}
