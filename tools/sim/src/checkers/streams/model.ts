// Computes what the simulated Streams app must produce. It shares no code with the library, and so
// it spells out the formats of store entries and repartition records.

import {
  type Chain,
  type ChainedReading,
  malformedPrefix,
  type Reading,
  type Total,
  windowSettings,
} from "./app.ts";

export interface TextRecord {
  readonly key: string;
  readonly value: string | null;
}

export type Entries = ReadonlyMap<string, string>;

interface OpenWindow {
  readonly meter: string;
  readonly endMs: number;
  readonly count: number;
  readonly timeMs: number;
}

const timeKey = "!time";

/** The task that reads one partition of the readings. */
export class ReadingsModel {
  readonly repartitioned: TextRecord[] = [];
  readonly closedWindows: TextRecord[] = [];
  readonly deadLetters: TextRecord[] = [];
  readonly #chains = new Map<string, Chain>();
  readonly #windows = new Map<string, OpenWindow>();
  #chainsTimeMs = -1;
  #windowsTimeMs = -1;

  constructor(inputs: readonly TextRecord[]) {
    for (const input of inputs) {
      if (!this.#process(input)) this.deadLetters.push({ key: input.key, value: input.value });
    }
  }

  get chains(): Entries {
    const entries = Array.from(
      this.#chains,
      ([meter, chain]) => [`k${meter}`, JSON.stringify(chain)] as const,
    );
    return withTime(entries, this.#chainsTimeMs);
  }

  get counts(): Entries {
    const entries = Array.from(
      this.#windows,
      ([key, { timeMs, count }]) => [key, `${timeMs} ${count}`] as const,
    );
    return withTime(entries, this.#windowsTimeMs);
  }

  /** Returns false if the record fails. A failure in `mapAsync` does not undo the earlier stage. */
  #process({ key: meter, value }: TextRecord): boolean {
    if (value === null || value.startsWith(malformedPrefix)) return false;
    const reading = JSON.parse(value) as Reading;
    if (reading.failsIn === "process") return false;
    const previous = this.#chains.get(meter) ?? null;
    this.#chains.set(meter, { length: (previous?.length ?? 0) + 1, lastId: reading.id });
    this.#chainsTimeMs = Math.max(this.#chainsTimeMs, reading.timeMs);
    if (reading.failsIn === "mapAsync") return false;
    const chained: ChainedReading = { ...reading, meter, previous };
    const text = `${reading.timeMs} ${JSON.stringify(chained)}`;
    this.repartitioned.push({ key: reading.account, value: text });
    this.#count(meter, reading.timeMs);
    this.#closeWindows();
    return true;
  }

  #count(meter: string, timeMs: number): void {
    const { sizeMs } = windowSettings;
    const endMs = timeMs - (timeMs % sizeMs) + sizeMs;
    this.#windowsTimeMs = Math.max(this.#windowsTimeMs, timeMs);
    if (this.#isClosed(endMs)) return;
    const key = `@${String(endMs).padStart(16, "0")}${meter}`;
    const old = this.#windows.get(key) ?? { meter, endMs, count: 0, timeMs };
    this.#windows.set(key, { ...old, count: old.count + 1, timeMs: Math.max(old.timeMs, timeMs) });
  }

  #closeWindows(): void {
    const oldestFirst = [...this.#windows].toSorted(([, a], [, b]) => a.endMs - b.endMs);
    for (const [key, { meter, endMs, count }] of oldestFirst) {
      if (!this.#isClosed(endMs)) return;
      this.#windows.delete(key);
      this.closedWindows.push({ key: meter, value: JSON.stringify({ endMs, count }) });
    }
  }

  #isClosed(endMs: number): boolean {
    return endMs + windowSettings.graceMs <= this.#windowsTimeMs;
  }
}

/** Models the task that reads one partition of the repartition topic. */
export function totalsOf(inputs: readonly TextRecord[]): {
  readonly updates: readonly TextRecord[];
  readonly entries: Entries;
} {
  const totals = new Map<string, { readonly total: Total; readonly timeMs: number }>();
  const updates: TextRecord[] = [];
  const entries = new Map<string, string>();
  for (const input of inputs) {
    const reading = parseRepartitioned(input);
    const old = totals.get(input.key) ?? { total: { count: 0, sum: 0 }, timeMs: 0 };
    const total = { count: old.total.count + 1, sum: old.total.sum + reading.amount };
    const timeMs = Math.max(old.timeMs, reading.timeMs);
    totals.set(input.key, { total, timeMs });
    updates.push({ key: input.key, value: JSON.stringify(total) });
    entries.set(`k${input.key}`, `${timeMs} ${JSON.stringify(total)}`);
  }
  return { updates, entries };
}

export function parseRepartitioned({ value }: TextRecord): ChainedReading {
  return JSON.parse((value ?? "").replace(/^\d+ /, "")) as ChainedReading;
}

function withTime(entries: readonly (readonly [string, string])[], timeMs: number): Entries {
  return new Map(timeMs < 0 ? entries : [...entries, [timeKey, `${timeMs}`]]);
}
