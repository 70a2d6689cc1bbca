// The store of a joined table also has the entries that updates have replaced:
//
//   h<key>                    the numbers of the key's first version and of its next one
//   v<number> <key>           a version: the time of the update, and the entry that it replaced
//   @<time of update><key>    makes the task delete the versions that no join needs any more
//   #period                   the number of versions in the current period, and their smallest time
//   #truncated                the time before which versions were deleted ahead of the watermark

import { type Schedule, type Store, scheduledKey } from "../contracts/operator.ts";
import type { StoreDefinition } from "../contracts/plan.ts";

/**
 * The minimum number of versions in a period, which is the unit in which history is truncated. It
 * exceeds `recordsAheadMax`, the number of records by which a table may lead an active stream.
 */
const periodVersionsMin = 100_000;

interface Version {
  /** The entry was valid before this time. It never decreases from one version to the next. */
  readonly untilMs: number;
  /** Undefined if the table did not have the key. */
  readonly entry: string | undefined;
}

/**
 * Lets a join read a table as of an earlier time. The store's time is the smallest watermark of the
 * streams that are joined with it, and only the updates after that time have a version.
 */
export class TableHistory {
  readonly schedule: Schedule = { delayMs: 0, onDue: ({ atMs, id }) => this.#expire(id, atMs) };
  readonly #store: Store;
  readonly #periodMsMin: number;
  readonly #keepsAll: boolean;

  constructor(store: Store, { historyMsMin = 0, historyTopics }: StoreDefinition) {
    this.#keepsAll = historyTopics !== undefined;
    this.#store = store;
    this.#periodMsMin = historyMsMin;
  }

  /** Whether versions that a record of this time may need were deleted to bound the history. */
  isTruncatedAt(timeMs: number): boolean {
    return timeMs < this.#store.timeMs && timeMs < Number(this.#store.get("#truncated") ?? -1);
  }

  /** Throws if an entry is too large to become a version, which would block its key's updates. */
  checkFits(entryKey: string, entry: string): void {
    const largest = Number.MAX_SAFE_INTEGER;
    this.#store.checkWrite?.(keyOf(entryKey, largest), `${largest} ${entry}`);
  }

  /** Keeps the old `entry` of a key, for joins with records that are older than `untilMs`. */
  add(entryKey: string, { untilMs, entry }: Version): void {
    const [first, end] = this.#rangeOf(entryKey);
    const isNeeded = this.#keepsAll || untilMs > Math.max(0, this.#store.timeMs);
    if (first === end && !isNeeded) return;
    // An update that is out of order replaces the versions that have the same or a later time.
    const kept = this.#search(entryKey, { first, end, timeMs: untilMs - 1 });
    const oldest = kept < end ? this.#versionAt(entryKey, kept).entry : entry;
    for (let number = kept; number < end; number++) this.#store.delete(keyOf(entryKey, number));
    const text = oldest === undefined ? String(untilMs) : `${untilMs} ${oldest}`;
    this.#store.put(keyOf(entryKey, kept), text);
    this.#store.put(`h${entryKey}`, `${first} ${kept + 1}`);
    if (this.#keepsAll) return;
    this.#store.put(scheduledKey(untilMs, entryKey), "version");
    if (isNeeded && !this.#store.expectsBacklog?.()) this.#bound(untilMs);
  }

  /** Returns the entry of the last update whose time is at most `timeMs`. */
  get(entryKey: string, timeMs: number): string | undefined {
    const [first, end] = this.#rangeOf(entryKey);
    const found = this.#search(entryKey, { first, end, timeMs });
    return found < end ? this.#versionAt(entryKey, found).entry : this.#store.get(entryKey);
  }

  /** Returns the time of a key's first update, or -1. It needs a history that never expires. */
  firstTimeOf(entryKey: string): number {
    const [first, end] = this.#rangeOf(entryKey);
    return first < end ? this.#versionAt(entryKey, first).untilMs : -1;
  }

  /**
   * Counts a version. Once a period has enough versions and spans enough time, all versions from
   * before it expire, so the history has at most two periods while the stream is silent.
   */
  #bound(untilMs: number): void {
    const period = this.#store.get("#period")?.split(" ").map(Number) ?? [];
    const [count = 0, smallestMs = untilMs] = period;
    // Using the smallest time keeps an update from the far future from making the stream late.
    const startMs = Math.min(smallestMs, untilMs);
    if (count < periodVersionsMin || untilMs - startMs < this.#periodMsMin) {
      this.#store.put("#period", `${count + 1} ${startMs}`);
      return;
    }
    this.#store.delete("#period");
    if (startMs <= this.#store.timeMs) return;
    this.#store.put("#truncated", String(startMs));
    this.#store.raiseTime(startMs);
  }

  #expire(entryKey: string, timeMs: number): void {
    const [first, end] = this.#rangeOf(entryKey);
    const kept = this.#search(entryKey, { first, end, timeMs });
    if (kept === first) return;
    for (let number = first; number < kept; number++) this.#store.delete(keyOf(entryKey, number));
    if (kept === end) this.#store.delete(`h${entryKey}`);
    else this.#store.put(`h${entryKey}`, `${kept} ${end}`);
  }

  /** Returns the number of the first version that was replaced after `timeMs`, or `end`. */
  #search(entryKey: string, range: { first: number; end: number; timeMs: number }): number {
    let { first: low, end: high } = range;
    // An update that arrives in order is later than every version, which one read can show.
    if (low < high && this.#versionAt(entryKey, high - 1).untilMs <= range.timeMs) return high;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#versionAt(entryKey, middle).untilMs > range.timeMs) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  #rangeOf(entryKey: string): readonly [first: number, end: number] {
    const text = this.#store.get(`h${entryKey}`);
    return text === undefined ? [0, 0] : (text.split(" ").map(Number) as [number, number]);
  }

  #versionAt(entryKey: string, number: number): Version {
    const text = this.#store.get(keyOf(entryKey, number)) as string;
    const space = text.indexOf(" ");
    if (space === -1) return { untilMs: Number(text), entry: undefined };
    return { untilMs: Number(text.slice(0, space)), entry: text.slice(space + 1) };
  }
}

function keyOf(entryKey: string, number: number): string {
  return `v${number} ${entryKey}`;
}
