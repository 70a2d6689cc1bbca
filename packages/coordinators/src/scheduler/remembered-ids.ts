import type { Millis } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import { SortedSet } from "./sorted-set.ts";

/** An entry is the expiry time in this many digits of base 36, followed by the id. */
const timeDigits = 9;
const timeMax = 36 ** timeDigits - 1;

type Entries = SortedSet<string, string>;

/**
 * The ids of delivered jobs, each with the time until which it is a duplicate. It is immutable.
 * There can be millions, so each is a single string: an object would add half as much again.
 */
export class RememberedIds {
  static readonly empty = new RememberedIds(
    SortedSet.empty(compareIds),
    SortedSet.empty(compareText),
  );
  readonly #byId: Entries;
  readonly #byExpiry: Entries;

  private constructor(byId: Entries, byExpiry: Entries) {
    this.#byId = byId;
    this.#byExpiry = byExpiry;
  }

  get size(): number {
    return this.#byId.size;
  }

  /** The earliest expiry time, or Infinity. */
  get firstExpiryMs(): Millis {
    const { first } = this.#byExpiry;
    return first === undefined ? Infinity : timeOf(first);
  }

  /** Returns the id's expiry time, or -Infinity if it is not remembered. */
  untilMsOf(id: string): Millis {
    const entry = this.#byId.get(entryOf(id, 0));
    return entry === undefined ? -Infinity : timeOf(entry);
  }

  /** Sets the id's expiry time, or with null forgets the id. */
  with(id: string, untilMs: Millis | null): RememberedIds {
    const entry = entryOf(id, untilMs ?? 0);
    const before = this.#byId.get(entry);
    const byExpiry = before === undefined ? this.#byExpiry : this.#byExpiry.without(before);
    if (untilMs === null) return new RememberedIds(this.#byId.without(entry), byExpiry);
    return new RememberedIds(this.#byId.with(entry), byExpiry.with(entry));
  }

  /** Yields the ids in the order of their expiry. */
  *[Symbol.iterator](): Generator<{ readonly id: string; readonly untilMs: Millis }> {
    for (const entry of this.#byExpiry) {
      yield { id: entry.slice(timeDigits), untilMs: timeOf(entry) };
    }
  }
}

/** Returns the memory of a remembered id. V8 needs two bytes a character beyond Latin-1. */
export function rememberedBytesOf(id: string): number {
  return 55 + (timeDigits + id.length) * (/[\u0100-\uffff]/.test(id) ? 2 : 1);
}

function entryOf(id: string, untilMs: Millis): string {
  // `join` returns a flat string, whereas `+` would keep both parts and a node that links them.
  return [Math.min(untilMs, timeMax).toString(36).padStart(timeDigits, "0"), id].join("");
}

function timeOf(entry: string): Millis {
  return Number.parseInt(entry.slice(0, timeDigits), 36);
}

function compareIds(a: string, b: string): number {
  let order = a.length - b.length;
  for (let i = timeDigits; order === 0 && i < a.length; i++) {
    order = a.charCodeAt(i) - b.charCodeAt(i);
  }
  return order;
}
