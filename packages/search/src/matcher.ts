import { describeTooLarge, isTooLargeToParse, utf8Decode } from "@sordini/base";
import { compileFilter, type Filter, type FilterVariables, parseExactly } from "./filter.ts";
import type { InspectedRecord, Side } from "./record.ts";

/** Selects records. A record must meet every condition that is present. */
export interface Conditions {
  /** Text in the key, the value or a header, in any case. */
  readonly search?: string | undefined;
  /** A CEL expression. */
  readonly filter?: string | undefined;
  readonly key?: Uint8Array | undefined;
  /** How many leading bytes of a record's key are not compared with `key`. Default: 0. */
  readonly keyStart?: number;
}

/** Tests records against the user's conditions, starting with the cheapest. */
export class Matcher {
  readonly #key: Uint8Array | undefined;
  readonly #keyStart: number;
  readonly #search: string | undefined;
  readonly #filter: Filter | undefined;
  /** The first error of the filter. */
  filterError: string | null = null;

  /** Throws if the filter is invalid. */
  constructor({ key, keyStart = 0, search, filter }: Conditions) {
    this.#key = key;
    this.#keyStart = keyStart;
    this.#search = search ? search.toLowerCase() : undefined;
    this.#filter = filter ? compileFilter(filter) : undefined;
  }

  matches(record: InspectedRecord): boolean {
    if (this.#key !== undefined && !hasKey(record, this.#key, this.#keyStart)) return false;
    if (this.#search !== undefined && !contains(record, this.#search)) return false;
    const result = this.#filter?.(variablesOf(record)) ?? true;
    if (typeof result === "boolean") return result;
    this.filterError ??= `${result} (partition ${record.partition}, offset ${record.view.offset})`;
    return false;
  }
}

function hasKey({ view: { key } }: InspectedRecord, wanted: Uint8Array, start: number): boolean {
  return key !== null && Buffer.compare(key.subarray(start), wanted) === 0;
}

function contains(record: InspectedRecord, lowerCase: string): boolean {
  for (const text of textsOf(record)) if (text.toLowerCase().includes(lowerCase)) return true;
  return false;
}

function* textsOf(record: InspectedRecord): Generator<string> {
  for (const side of ["key", "value"] as const) {
    const bytes = record.view[side];
    if (bytes === null) continue;
    const field = isTooLargeToParse(bytes.length) ? null : record.field(side);
    if (field !== null) yield field.text;
    // Binary formats usually store their strings as UTF-8.
    if (field === null || field.format === "hex") yield utf8Decode(bytes);
  }
  for (const { key, value } of record.headers) {
    yield key;
    if (value !== null) yield utf8Decode(value);
  }
}

function variablesOf(record: InspectedRecord): FilterVariables {
  const decoded: Partial<Record<Side, unknown>> = {};
  return {
    get key() {
      return (decoded.key ??= filterValueOf(record, "key"));
    },
    get value() {
      return (decoded.value ??= filterValueOf(record, "value"));
    },
    get headers() {
      return new Map(record.headers.map(({ key, value }) => [key, value && utf8Decode(value)]));
    },
    partition: BigInt(record.partition),
    offset: BigInt(record.view.offset),
    timestampMs: BigInt(record.view.timestamp),
  };
}

function filterValueOf(record: InspectedRecord, side: Side): unknown {
  if (isTooLargeToParse(record.view[side]?.length ?? 0)) {
    throw new Error(describeTooLarge(`The ${side}`));
  }
  const field = record.field(side);
  if (field === null) return null;
  if (field.format === "hex") return new Uint8Array(record.view[side] as Uint8Array);
  return field.format === "text" ? field.text : parseExactly(field.text);
}
