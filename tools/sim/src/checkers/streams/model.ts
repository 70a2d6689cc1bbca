// Computes what the simulated Streams app must produce. It shares no code with the library, and so
// it spells out the formats of store entries and repartition records.

import {
  binaryKeyPrefix,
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
  /** The value of the header "trace". */
  readonly trace?: string | undefined;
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
  readonly late: TextRecord[] = [];
  readonly deadLetters: TextRecord[] = [];
  readonly #chains = new Map<string, Chain>();
  readonly #windows = new Map<string, OpenWindow>();
  #windowsTimeMs = -1;

  constructor(inputs: readonly TextRecord[]) {
    for (const input of inputs) {
      if (!this.#process(input)) this.deadLetters.push(input);
    }
  }

  get chains(): Entries {
    const entries = Array.from(
      this.#chains,
      ([meter, chain]) => [`k${meter}`, JSON.stringify(chain)] as const,
    );
    return new Map(entries);
  }

  get counts(): Entries {
    const entries = Array.from(
      this.#windows,
      ([key, { timeMs, count }]) => [key, `${timeMs} ${count}`] as const,
    );
    return withTime(entries, this.#windowsTimeMs);
  }

  /** Returns false if the record fails. A failure in `mapAsync` does not undo the earlier stage. */
  #process({ key: meter, value, trace }: TextRecord): boolean {
    if (value === null || value.startsWith(malformedPrefix)) return false;
    const reading = JSON.parse(value) as Reading;
    // The watermark advances before the record is processed, and so also if the record fails.
    this.#windowsTimeMs = Math.max(this.#windowsTimeMs, reading.timeMs);
    this.#closeWindows();
    if (reading.failsIn !== null && reading.failsIn !== "mapAsync") return false;
    const previous = this.#chains.get(meter) ?? null;
    this.#chains.set(meter, { length: (previous?.length ?? 0) + 1, lastId: reading.id });
    if (reading.failsIn === "mapAsync") return false;
    const chained: ChainedReading = { ...reading, meter: keyInCallbacks(meter), previous };
    const text = `${reading.timeMs} ${encodeReading(chained)}`;
    this.repartitioned.push({ key: reading.account, value: text, trace });
    if (!this.#count(meter, reading.timeMs)) {
      this.late.push({ key: meter, value: JSON.stringify(chained), trace });
    }
    return true;
  }

  /** Returns false if the record is late. */
  #count(meter: string, timeMs: number): boolean {
    const { sizeMs } = windowSettings;
    const endMs = timeMs - (timeMs % sizeMs) + sizeMs;
    if (this.#isClosed(endMs)) return false;
    const key = `@${String(endMs).padStart(16, "0")}${meter}`;
    const old = this.#windows.get(key) ?? { meter, endMs, count: 0, timeMs };
    this.#windows.set(key, { ...old, count: old.count + 1, timeMs: Math.max(old.timeMs, timeMs) });
    return true;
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
    updates.push({ key: input.key, value: JSON.stringify(total), trace: input.trace });
    entries.set(`k${input.key}`, `${timeMs} ${JSON.stringify(total)}`);
  }
  return { updates, entries };
}

export function parseRepartitioned({ value }: TextRecord): ChainedReading {
  return JSON.parse((value ?? "").replace(/^\d+ ~?/, "")) as ChainedReading;
}

function encodeReading(reading: ChainedReading): string {
  if (!reading.isItemized) return JSON.stringify(reading);
  const item = [{ $Uint8Array: "/w==" }, { $bigint: `${reading.amount}` }];
  return `~${JSON.stringify({ ...reading, items: { $Map: [item] } })}`;
}

function keyInCallbacks(key: string): string {
  if (!key.startsWith(binaryKeyPrefix)) return key;
  const bytes = Buffer.from(key.slice(binaryKeyPrefix.length), "hex");
  return String.fromCharCode(...Array.from(bytes, (byte) => (byte < 0x80 ? byte : 0xdc00 + byte)));
}

function withTime(entries: readonly (readonly [string, string])[], timeMs: number): Entries {
  return new Map(
    timeMs < 0 ? entries : [...entries, [timeKey, `${timeMs - windowSettings.graceMs}`]],
  );
}
