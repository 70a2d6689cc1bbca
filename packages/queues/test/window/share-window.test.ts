// Compares the window with a model that has one entry for each offset.

import { acknowledgeTypes, type ShareGroupSettings, type SharePage } from "@sordini/model";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { type Acknowledgement, checkAcknowledgements } from "../../src/window/acknowledgements.ts";
import { ShareWindow, type WindowContext } from "../../src/window/share-window.ts";

const { gap, accept, release, reject, renew } = acknowledgeTypes;
/** The runs cross the boundary between two pages. */
const firstOffset = 1_010;
const batchLength = 7;
const noCounts = { ready: 0, active: 0, retrying: 0, deadLettering: 0, dead: 0, expired: 0 };
const defaults: ShareGroupSettings = {
  lockDurationMs: 100,
  deliveryCountLimit: 3,
  locksMax: 2_000,
  offsetReset: "earliest",
  isolation: "readCommitted",
  allowsRenewal: true,
  backoffMs: 0,
  backoffMsMax: 50,
  deadLetterTopic: null,
  copiesDeadLetters: true,
  pausedTopics: new Set<string>(),
};

const load = { lockDurationMs: defaults.lockDurationMs, stateEpoch: 1 };

interface Entry {
  state: keyof typeof noCounts | "finished";
  count: number;
  member?: string;
  untilMs?: number;
}

function newWindow(next: number): ShareWindow {
  const progress = { start: next, next, counts: noCounts };
  return new ShareWindow({ progress, pages: [] }, { now: 0, wallMs: 0, ...load, end: Infinity });
}

class Comparison {
  window = newWindow(firstOffset);
  context: WindowContext;
  /** The entries from `firstOffset` up to the first offset that was never delivered. */
  readonly entries: Entry[] = [];
  readonly #stored = new Map<number, SharePage>();

  constructor(settings: ShareGroupSettings) {
    this.context = { now: 0, settings, delayMsMax: 70, unfinishedMax: 25 };
  }

  get start(): number {
    const index = this.entries.findIndex(isUnfinished);
    return index < 0 ? this.entries.length : index;
  }

  fetch(member: string, wanted: number, isExact: boolean): void {
    const { entries, context } = this;
    const { locksMax, deliveryCountLimit, lockDurationMs } = context.settings;
    const ready = entries.findIndex(({ state }) => state === "ready");
    const first = ready < 0 ? entries.length : ready;
    const hasCapacity = () => entries.filter(isUnfinished).length < context.unfinishedMax;
    const locks = locksMax - entries.filter(({ state }) => state === "active").length;
    const canAcquire = locks > 0 && (ready >= 0 || hasCapacity());
    expectEqual(
      this.window.firstAcquirable(Infinity, context)?.from,
      canAcquire ? firstOffset + first : undefined,
    );
    const base = first - (first % batchLength);
    const expected: [number, number][] = [];
    for (let i = base; i < base + batchLength; i++) {
      if (locks <= 0) break;
      if (isExact && expected.length >= Math.min(wanted, locks)) break;
      if (i === entries.length && hasCapacity()) entries.push({ state: "ready", count: 0 });
      if (entries[i]?.state !== "ready") continue;
      const count = entries[i]!.count + 1;
      const isLast = count > 1 && count >= deliveryCountLimit;
      if (isLast && expected.length > 0) break;
      entries[i] = { state: "active", count, member, untilMs: context.now + lockDurationMs };
      expected.push([firstOffset + i, count]);
      if (isLast) break;
    }
    const demand = { member, isExact, remaining: wanted, acquiredCount: 0 };
    const actual = this.window
      .acquire(spanOf(base, batchLength), demand, context)
      .flatMap(({ from, to, deliveryCount }) =>
        Array.from({ length: to - from }, (_, i) => [from + i, deliveryCount]),
      );
    expectEqual(actual, expected);
  }

  acknowledge(
    member: string,
    at: number,
    fields: Omit<Acknowledgement, "firstOffset" | "lastOffset">,
  ): void {
    const { acknowledgeTypes: types, delayMs, isUnstarted } = fields;
    const { start, entries, context } = this;
    const first = Math.max(0, start + at);
    const isValid = types.every((type, i) => {
      const entry = entries[first + i];
      if (entry === undefined) return false;
      if (isUnfinished(entry)) return entry.state === "active" && entry.member === member;
      return type === gap || (first + i < start && type !== renew);
    });
    const { from, to } = spanOf(first, types.length);
    const batch = { ...fields, firstOffset: from, lastOffset: to - 1 };
    expectEqual(this.window.acknowledge(member, [batch], context) === null, isValid);
    for (const [i, type] of types.entries()) {
      const entry = entries[first + i];
      if (!isValid || entry?.state !== "active") continue;
      if (type === renew) entry.untilMs = context.now + context.settings.lockDurationMs;
      else if (type === reject) this.#fail(entry);
      else if (type !== release) entry.state = "finished";
      else if (isUnstarted) this.#postpone(entry, delayMs);
      else this.#retry(entry, delayMs);
    }
  }

  wait(delayMs: number): void {
    const now = this.context.now + delayMs;
    this.context = { ...this.context, now };
    if (this.window.wakeAt <= now) this.window.onTime(this.context);
    for (const entry of this.entries.filter(({ untilMs = Infinity }) => untilMs <= now)) {
      if (entry.state === "retrying") entry.state = "ready";
      else if (entry.state === "active") this.#retry(entry);
    }
  }

  close(member: string): void {
    this.window.endLocks(member, 0, this.context);
    for (const entry of this.entries) {
      if (entry.state === "active" && entry.member === member) this.#retry(entry);
    }
  }

  compact(at: number): void {
    const index = this.start + at;
    this.window.skip(spanOf(index, 1));
    if (index !== this.entries.length && this.entries[index]?.state !== "ready") return;
    this.entries[index] = { state: "finished", count: 0 };
  }

  deleteRecords(count: number): void {
    const end = this.start + count;
    this.window.expireBelow(firstOffset + end);
    for (let i = 0; i < end; i++) {
      const entry = this.entries[i];
      if (entry?.state === "deadLettering") continue;
      if (entry === undefined || isUnfinished(entry))
        this.entries[i] = { state: "expired", count: 0 };
    }
  }

  writeDeadLetters(): void {
    for (const range of this.window.pendingDeadLetters()) this.window.onDeadLettered(range);
    for (const entry of this.entries) if (entry.state === "deadLettering") entry.state = "dead";
  }

  store({ changesLeader }: { changesLeader: boolean }): void {
    const instant = { now: this.context.now, wallMs: this.context.now + 1_700_000_000_000 };
    const { progress, pages } = this.window.takeChanges(instant);
    for (const page of pages) this.#stored.set(page.index, page);
    if (!changesLeader) return;
    const stored = { progress, pages: [...this.#stored.values()] };
    this.window = new ShareWindow(stored, { ...instant, ...load, end: Infinity });
    for (const entry of this.entries) {
      if (entry.state === "active")
        Object.assign(entry, { state: "ready", count: entry.count - 1 });
    }
  }

  check(): void {
    const counts = { ...noCounts };
    for (const { state } of this.entries) if (state !== "finished") counts[state] += 1;
    expectEqual(
      [this.window.start, this.window.next, this.window.counts],
      [firstOffset + this.start, firstOffset + this.entries.length, counts],
    );
  }

  #postpone(entry: Entry, delayMs = 0): void {
    entry.count -= 1;
    entry.untilMs = this.context.now + Math.min(delayMs, this.context.delayMsMax);
    entry.state = delayMs > 0 ? "retrying" : "ready";
  }

  #retry(entry: Entry, ownMs = 0): void {
    const { now, settings, delayMsMax } = this.context;
    if (entry.count >= settings.deliveryCountLimit) return this.#fail(entry);
    const groupMs = Math.min(settings.backoffMs << (entry.count - 1), settings.backoffMsMax);
    entry.untilMs = now + Math.min(ownMs || groupMs, delayMsMax);
    entry.state = entry.untilMs > now ? "retrying" : "ready";
  }

  #fail(entry: Entry): void {
    entry.state = this.context.settings.deadLetterTopic === null ? "dead" : "deadLettering";
  }
}

function expectEqual(actual: unknown, expected: unknown): void {
  expect(actual).toEqual(expected);
}

function isUnfinished({ state }: Entry): boolean {
  return state !== "finished" && state !== "dead" && state !== "expired";
}

function spanOf(index: number, length: number) {
  return { from: firstOffset + index, to: firstOffset + index + length };
}

const anyStep = fc.record({
  kind: fc.constantFrom(
    ..."fetch fetch fetch acknowledge acknowledge acknowledge acknowledge".split(" "),
    ..."wait close compact delete deadLetters store".split(" "),
  ),
  member: fc.constantFrom("a", "a", "b"),
  number: fc.nat(9),
  flag: fc.boolean(),
  types: fc.array(fc.constantFrom(gap, accept, release, release, reject, renew), {
    minLength: 1,
    maxLength: 3,
  }),
  delayMs: fc.constantFrom(0, 40, 500),
});

const anySettings = fc.record({
  deliveryCountLimit: fc.integer({ min: 1, max: 4 }),
  locksMax: fc.constantFrom(5, 100),
  backoffMs: fc.constantFrom(0, 20),
  deadLetterTopic: fc.constantFrom(null, "failed"),
});

test("the window behaves like a model with one entry for each offset", async () => {
  const steps = fc.array(anyStep, { maxLength: 120, size: "max" });
  const property = fc.property(anySettings, steps, (settings, drawn) => {
    const run = new Comparison({ ...defaults, ...settings });
    for (const { kind, member, number, flag, types, delayMs } of drawn) {
      const fields = { acknowledgeTypes: types, delayMs, isUnstarted: flag };
      if (kind === "fetch") run.fetch(member, number + 1, flag);
      else if (kind === "acknowledge") run.acknowledge(member, number - 1, fields);
      else if (kind === "wait") run.wait(number * 10);
      else if (kind === "close") run.close(member);
      else if (kind === "compact") run.compact(number);
      else if (kind === "delete") run.deleteRecords(number);
      else if (kind === "store") run.store({ changesLeader: flag });
      else run.writeDeadLetters();
      run.check();
    }
  });
  await fc.assert(property, { numRuns: 300 * inject("runsFactor") });
});

const context = { now: 0, settings: defaults, delayMsMax: Infinity, unfinishedMax: 100_000 };

function take(window: ShareWindow, member: string, remaining: number) {
  const demand = { member, remaining, isExact: true, acquiredCount: 0 };
  return window.acquire({ from: 0, to: Infinity }, demand, context);
}

test("one slow record holds back no other, and finished records are not stored", () => {
  const window = newWindow(0);
  take(window, "slow", 1);
  for (let from = 1; from < 500_000; from += 1_000) {
    take(window, "fast", 1_000);
    const batch = { firstOffset: from, lastOffset: from + 999, acknowledgeTypes: [accept] };
    expect(window.acknowledge("fast", [batch], context)).toBeNull();
  }
  const { progress, pages } = window.takeChanges({ now: 0, wallMs: 0 });
  expect(progress).toMatchObject({ start: 0, next: 500_001 });
  expect(pages.filter(({ content }) => content.length > 0)).toHaveLength(1);
});

test.each([
  ["are correct", { written: 5_000_000, loaded: 5_000_400, waitMs: 600 }],
  ["were set back", { written: 5_000_000, loaded: 1_000_000, waitMs: 1_000 }],
  ["disagreed at the write", { written: null, loaded: 5_000_000, waitMs: 1_000 }],
  ["disagree at the load", { written: 5_000_000, loaded: null, waitMs: 1_000 }],
])("a new leader keeps a retry's delay if the clocks %s", (_, { written, loaded, waitMs }) => {
  const before = newWindow(0);
  take(before, "a", 1);
  const batch = { firstOffset: 0, lastOffset: 0, acknowledgeTypes: [release], delayMs: 1_000 };
  before.acknowledge("a", [batch], context);
  const stored = before.takeChanges({ now: 0, wallMs: written });
  expect(new ShareWindow(stored, { now: 0, wallMs: loaded, ...load, end: 1 }).wakeAt).toBe(waitMs);
});

test("the offsets that an unclean election has replaced are delivered again", () => {
  const before = newWindow(0);
  take(before, "a", 2_000);
  before.acknowledge(
    "a",
    [{ firstOffset: 0, lastOffset: 1_500, acknowledgeTypes: [accept] }],
    context,
  );
  const instant = { now: 0, wallMs: 0 };
  const after = new ShareWindow(before.takeChanges(instant), { ...instant, ...load, end: 700 });
  expect(after.takeChanges(instant).pages).toEqual([{ index: 1, content: new Uint8Array(0) }]);
  expect(take(after, "a", 5)).toEqual([{ from: 700, to: 705, deliveryCount: 1 }]);
});

test.each([
  ["descends", { firstOffset: 9, lastOffset: 8 }],
  ["overlaps", { firstOffset: 4 }],
  ["has too few types", { acknowledgeTypes: [accept, accept] }],
  ["renews without IsRenewAck", { acknowledgeTypes: [renew] }],
  ["has a negative delay", { delayMs: -1 }],
])("an acknowledgement that %s is invalid", (_, change) => {
  const first = { firstOffset: 0, lastOffset: 4, acknowledgeTypes: [accept] };
  const second = { ...first, firstOffset: 5, lastOffset: 9, ...change };
  expect(checkAcknowledgements([first, second], { isRenewal: false })?.error).toBe(
    "INVALID_REQUEST",
  );
});
