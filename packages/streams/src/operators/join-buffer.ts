// The records of one key on one side of a join form a list, numbered in order of arrival. Each
// record has its own entry, so adding or removing one costs the same however long the list is.
//
//   k<list>                 the list's header
//   r<list>\0<number>       a record
//   @<time><list>\0<number> the scheduled key that expires the record, at its time plus the span

import { type Store, scheduledKey } from "../contracts/operator.ts";
import { checkedTime } from "./checks.ts";
import { stateKey } from "./codecs.ts";

export interface BufferedRecord {
  readonly timeMs: number;
  /** The encoded value. */
  readonly text: string;
}

export interface StoredRecord extends BufferedRecord {
  readonly id: string;
  /** The largest time among the records that arrived before this one, or -1. */
  readonly earlierTimeMsMax: number;
}

type Header = readonly [nextNumber: number, count: number, timeMsMax: number];

const emptyHeader: Header = [0, 0, -1];
const numberDigits = 12;
/** The value of the scheduled key of a record that has had no partner. */
export const withoutPartner = "-1";
const withPartner = "1";

/** Buffers the records of a join of two streams, and needs only point reads to search them. */
export class JoinBuffer {
  readonly #store: Store;
  readonly #spanMs: number;

  /** `spanMs` is the sum of the join's two bounds. */
  constructor(store: Store, spanMs: number) {
    this.#store = store;
    this.#spanMs = spanMs;
  }

  /** Appends a record to a list, and returns its id, which begins with the list's name. */
  add(list: string, { timeMs, text }: BufferedRecord, needsPartner: boolean): string {
    const headerKey = stateKey(list);
    const [number, count, timeMsMax] = this.#readHeader(headerKey);
    const id = idOf(list, number);
    const endMs = checkedTime(timeMs + this.#spanMs, "The end of a join window");
    this.#store.put(recordKey(id), `[${timeMs},${timeMsMax}]\n${text}`);
    this.#store.put(scheduledKey(endMs, id), needsPartner ? withoutPartner : withPartner);
    this.#writeHeader(headerKey, [number + 1, count + 1, Math.max(timeMsMax, timeMs)]);
    return id;
  }

  /** Returns the records with a time in `[fromMs, toMs]`, by time and then by arrival. */
  find(list: string, range: { readonly fromMs: number; readonly toMs: number }): StoredRecord[] {
    const found: StoredRecord[] = [];
    let [number, remaining, timeMsMax] = this.#readHeader(stateKey(list));
    // The search goes from the newest record back, until all that remain are too old.
    while (number > 0 && remaining > 0 && timeMsMax >= range.fromMs) {
      const record = this.#read(idOf(list, --number));
      if (record === undefined) continue;
      if (record.timeMs >= range.fromMs && record.timeMs <= range.toMs) found.push(record);
      timeMsMax = record.earlierTimeMsMax;
      remaining--;
    }
    return found.reverse().sort(byTime);
  }

  markMatched({ id, timeMs }: StoredRecord): void {
    const key = scheduledKey(timeMs + this.#spanMs, id);
    if (this.#store.get(key) === withoutPartner) this.#store.put(key, withPartner);
  }

  /** Removes the record whose scheduled key has become due. */
  remove(id: string): void {
    const headerKey = stateKey(listOf(id));
    const [nextNumber, count, timeMsMax] = this.#readHeader(headerKey);
    this.#store.delete(recordKey(id));
    if (count === 1) this.#store.delete(headerKey);
    else this.#writeHeader(headerKey, [nextNumber, count - 1, timeMsMax]);
  }

  #readHeader(key: string): Header {
    const entry = this.#store.get(key);
    return entry === undefined ? emptyHeader : (JSON.parse(entry) as Header);
  }

  #writeHeader(key: string, [nextNumber, count, timeMsMax]: Header): void {
    this.#store.put(key, `[${nextNumber},${count},${timeMsMax}]`);
  }

  #read(id: string): StoredRecord | undefined {
    const entry = this.#store.get(recordKey(id));
    if (entry === undefined) return undefined;
    const lineEnd = entry.indexOf("\n");
    const [timeMs, earlierTimeMsMax] = JSON.parse(entry.slice(0, lineEnd)) as [number, number];
    return { id, timeMs, earlierTimeMsMax, text: entry.slice(lineEnd + 1) };
  }
}

export function listOf(id: string): string {
  return id.slice(0, -numberDigits - 1);
}

/** Ids sort by list and then by number, so records of the same time expire in that order. */
function idOf(list: string, number: number): string {
  return `${list}\0${String(number).padStart(numberDigits, "0")}`;
}

function recordKey(id: string): string {
  return `r${id}`;
}

function byTime(a: BufferedRecord, b: BufferedRecord): number {
  return a.timeMs - b.timeMs;
}
