import { Heap, type Millis, type Offset } from "@sordini/base";
import { offsetsPerSharePage } from "@sordini/model";
import type { OffsetSpan } from "../aborted-index.ts";
import { type Delivery, isSuspect, type RecordState } from "./delivery.ts";

/** Consecutive records of one page that are in the same state. */
export interface RecordRange extends OffsetSpan {
  readonly delivery: Delivery;
}

interface Page {
  readonly index: number;
  /** The ranges are in offset order, and there is at least one. */
  readonly ranges: RecordRange[];
  readonly counts: Record<RecordState, number>;
}

type Wake = readonly [index: number, atMs: Millis];

/** The unfinished records of a share partition. The cost of a change depends only on its pages. */
export class UnfinishedRanges {
  /** The number of records in each state. */
  readonly counts = noCounts();
  /** The map is in offset order. */
  readonly #pages = new Map<number, Page>();
  readonly #changed = new Set<number>();
  /** The pages that may have ready records of a kind. A heap and its set have the same entries. */
  readonly #ready = {
    usual: { heap: new Heap<number>(), indexes: new Set<number>() },
    suspect: { heap: new Heap<number>(), indexes: new Set<number>() },
  };
  #activeSuspects = 0;
  /** For each page, a time before which none of its locks or backoffs ends. */
  readonly #wakeTimes = new Map<number, Millis>();
  /** The wake times, earliest first. An entry that differs from `#wakeTimes` is obsolete. */
  #wakes = new Heap<Wake>([], byTime);

  get firstOffset(): Offset | undefined {
    return this.#pages.values().next().value?.ranges[0]?.from;
  }

  get hasActiveSuspect(): boolean {
    return this.#activeSuspects > 0;
  }

  /** The ready range with the lowest offset. Suspects are left out while one is active. */
  get firstReady(): RecordRange | undefined {
    const usual = this.#firstReadyOf("usual");
    const suspect = this.hasActiveSuspect ? undefined : this.#firstReadyOf("suspect");
    return (suspect?.from ?? Infinity) < (usual?.from ?? Infinity) ? suspect : usual;
  }

  /** No lock or backoff ends before this time. */
  get wakeAt(): Millis {
    return this.#wakes.peek()?.[1] ?? Infinity;
  }

  /** Adds records whose offsets are above all others. */
  append({ from, to }: OffsetSpan, delivery: Delivery): void {
    for (let start = from; start < to; ) {
      const index = pageOf(start);
      const end = Math.min(to, (index + 1) * offsetsPerSharePage);
      const page = this.#pages.get(index) ?? { index, ranges: [], counts: noCounts() };
      this.#pages.set(index, page);
      page.ranges.push({ from: start, to: end, delivery });
      this.#onAdded(page, delivery, end - start);
      start = end;
    }
  }

  /** Adds one record that no range has, at any offset. */
  insert(offset: Offset, delivery: Delivery): void {
    const index = pageOf(offset);
    const page = this.#pages.get(index) ?? { index, ranges: [], counts: noCounts() };
    if (page.ranges.length === 0) {
      for (const moved of [page, ...this.#pagesBetween(index, Infinity)]) {
        this.#pages.delete(moved.index);
        this.#pages.set(moved.index, moved);
      }
    }
    const range = { from: offset, to: offset + 1, delivery };
    page.ranges.splice(positionOf(page.ranges, offset), 0, range);
    this.#onAdded(page, delivery, 1);
  }

  /** Returns the parts of the ranges that lie within a span, optionally only of one state. */
  within({ from, to }: OffsetSpan, state?: RecordState): RecordRange[] {
    const found: RecordRange[] = [];
    if (from >= to || (state !== undefined && this.counts[state] === 0)) return found;
    for (const { ranges, counts } of this.#pagesBetween(pageOf(from), pageOf(to - 1))) {
      if (state !== undefined && counts[state] === 0) continue;
      for (let i = positionOf(ranges, from); i < ranges.length; i++) {
        const { from: start, to: end, delivery } = ranges[i] as RecordRange;
        if (start >= to) break;
        if (state !== undefined && delivery.state !== state) continue;
        found.push({ from: Math.max(from, start), to: Math.min(to, end), delivery });
      }
    }
    return found;
  }

  /** Changes the state of records that lie within one range. Null finishes them. */
  set({ from, to }: OffsetSpan, delivery: Delivery | null): void {
    const page = this.#pages.get(pageOf(from)) as Page;
    const position = positionOf(page.ranges, from);
    const old = page.ranges[position] as RecordRange;
    const parts: RecordRange[] = [];
    if (old.from < from) parts.push({ from: old.from, to: from, delivery: old.delivery });
    if (delivery !== null) parts.push({ from, to, delivery });
    if (to < old.to) parts.push({ from: to, to: old.to, delivery: old.delivery });
    page.ranges.splice(position, 1, ...parts);
    this.#count(page, old.delivery, from - to);
    if (delivery !== null) this.#onAdded(page, delivery, to - from);
    if (page.ranges.length === 0) this.#pages.delete(page.index);
  }

  /** Returns the ranges whose lock or backoff has ended. The caller must change all of them. */
  takeDue(now: Millis): RecordRange[] {
    const due: RecordRange[] = [];
    while (this.wakeAt <= now) {
      const [index, atMs] = this.#wakes.pop() as Wake;
      if (this.#wakeTimes.get(index) !== atMs) continue;
      this.#wakeTimes.delete(index);
      let nextMs = Infinity;
      for (const range of this.#pages.get(index)?.ranges ?? []) {
        if (range.delivery.untilMs <= now) due.push(range);
        else nextMs = Math.min(nextMs, range.delivery.untilMs);
      }
      this.#wakeBy(index, nextMs);
    }
    return due;
  }

  /** Returns the pages that have changed since the last call. A finished page has no ranges. */
  takeChanged(): { readonly index: number; readonly ranges: readonly RecordRange[] }[] {
    const indexes = [...this.#changed].sort((a, b) => a - b);
    this.#changed.clear();
    return indexes.map((index) => ({ index, ranges: this.#pages.get(index)?.ranges ?? [] }));
  }

  get hasChanged(): boolean {
    return this.#changed.size > 0;
  }

  #pagesBetween(first: number, last: number): Page[] {
    if (last - first >= this.#pages.size) {
      return [...this.#pages.values()].filter(({ index }) => index >= first && index <= last);
    }
    const pages: Page[] = [];
    for (let index = first; index <= last; index++) {
      const page = this.#pages.get(index);
      if (page !== undefined) pages.push(page);
    }
    return pages;
  }

  #firstReadyOf(kind: "usual" | "suspect"): RecordRange | undefined {
    const { heap, indexes } = this.#ready[kind];
    for (let index = heap.peek(); index !== undefined; index = heap.peek()) {
      const ranges = this.#pages.get(index)?.ranges;
      const found = ranges?.find(({ delivery }) => readyKindOf(delivery) === kind);
      if (found !== undefined) return found;
      heap.pop();
      indexes.delete(index);
    }
    return undefined;
  }

  #onAdded(page: Page, delivery: Delivery, count: number): void {
    this.#count(page, delivery, count);
    this.#wakeBy(page.index, delivery.untilMs);
    const kind = readyKindOf(delivery);
    if (kind === null || this.#ready[kind].indexes.has(page.index)) return;
    this.#ready[kind].indexes.add(page.index);
    this.#ready[kind].heap.push(page.index);
  }

  #count(page: Page, delivery: Delivery, added: number): void {
    const { state } = delivery;
    if (state === "active" && isSuspect(delivery)) this.#activeSuspects += added;
    page.counts[state] += added;
    this.counts[state] += added;
    this.#changed.add(page.index);
  }

  /** Makes sure that `takeDue` checks the page no later than `atMs`. */
  #wakeBy(index: number, atMs: Millis): void {
    if (atMs >= (this.#wakeTimes.get(index) ?? Infinity)) return;
    this.#wakeTimes.set(index, atMs);
    this.#wakes.push([index, atMs]);
    if (this.#wakes.length <= 2 * this.#wakeTimes.size) return;
    this.#wakes = new Heap<Wake>([...this.#wakeTimes], byTime);
  }
}

function readyKindOf(delivery: Delivery): "usual" | "suspect" | null {
  if (delivery.state !== "ready") return null;
  return isSuspect(delivery) ? "suspect" : "usual";
}

/** Returns the position of the first range that ends after `offset`. */
function positionOf(ranges: readonly RecordRange[], offset: Offset): number {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ranges[middle] as RecordRange).to > offset) high = middle;
    else low = middle + 1;
  }
  return low;
}

function pageOf(offset: Offset): number {
  return Math.floor(offset / offsetsPerSharePage);
}

function noCounts(): Record<RecordState, number> {
  return { ready: 0, active: 0, retrying: 0, deadLettering: 0 };
}

function byTime(a: Wake, b: Wake): number {
  return a[1] - b[1];
}
