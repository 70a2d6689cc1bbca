import { describeTooLarge, isTooLargeToParse, utf8Decode } from "@sordini/base";
import { isDeeperThan, jsonDepthMax } from "@sordini/schemas/format";
import { partOf, type SearchedRecord, type Side } from "./record.ts";

export interface ReadOptions {
  readonly limitsSize: boolean;
  /** The only fields of the value that the expression can reach, or null if it can reach all. */
  readonly valueFields: readonly string[] | null;
}

/** The variables of a filter. Each is computed only if the expression uses it. */
export class Variables {
  readonly #record: SearchedRecord;
  readonly #options: ReadOptions;
  #key: unknown;
  #value: unknown;

  constructor(record: SearchedRecord, options: ReadOptions) {
    this.#record = record;
    this.#options = options;
  }

  get key(): unknown {
    return (this.#key ??= this.#read("key"));
  }

  get value(): unknown {
    return (this.#value ??= this.#read("value"));
  }

  get headers(): ReadonlyMap<string, string | null> {
    return new Map(this.#record.headers.map(({ key, value }) => [key, value && utf8Decode(value)]));
  }

  get partition(): bigint {
    return BigInt(this.#record.partition);
  }

  get offset(): bigint {
    return BigInt(this.#record.offset);
  }

  get timestampMs(): bigint {
    return BigInt(this.#record.timestampMs);
  }

  #read(side: Side): unknown {
    const { limitsSize, valueFields } = this.#options;
    const bytes = side === "key" ? this.#record.key : this.#record.value;
    if (limitsSize && isTooLargeToParse(bytes?.length ?? 0)) {
      throw new Error(describeTooLarge(`The ${side}`));
    }
    const part = partOf(this.#record, side);
    if (part === null) return null;
    if (part.format === "binary") return new Uint8Array(bytes as Uint8Array);
    if (part.format === "text") return part.text;
    try {
      return parseExactly(part.text, side === "value" ? valueFields : null);
    } catch (error) {
      if (error instanceof SyntaxError) return part.text;
      throw error;
    }
  }
}

/** A reviver makes parsing several times as slow, and only numbers beyond 2^53 need one. */
function parseExactly(json: string, fields: readonly string[] | null): unknown {
  const conversion = { isRounded: false, depth: 0 };
  const parsed: unknown = JSON.parse(json);
  const value = withCelTypes(parsed, fields, conversion);
  if (!conversion.isRounded) return value;
  // The reviver also recurses into the fields that the expression does not use.
  if (isDeeperThan(parsed, jsonDepthMax + 1)) throw tooDeepError();
  const exact: unknown = JSON.parse(json, (_key, each: unknown, context?: { source?: string }) => {
    return typeof each === "number" ? (numberOf(context?.source ?? "") ?? each) : each;
  });
  return withCelTypes(exact, fields, conversion);
}

/** Returns the number that a text spells, or null. A whole number is exact. */
export function numberOf(text: string): number | bigint | null {
  const whole = /^(-?\d{1,40})(?:\.0+)?$/.exec(text)?.[1];
  if (whole !== undefined) return BigInt(whole);
  // Text such as "12e45678" is a hexadecimal id or a code, as it is for `sordini produce`.
  if (/^\d+e\d+$/i.test(text)) return null;
  return /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text) ? Number(text) : null;
}

/** Whole numbers become bigints, which are CEL's `int`. An object keeps only the `fields`. */
function withCelTypes(
  value: unknown,
  fields: readonly string[] | null,
  conversion: { isRounded: boolean; depth: number },
): unknown {
  if (typeof value === "number") {
    if (Math.abs(value) > Number.MAX_SAFE_INTEGER) conversion.isRounded = true;
    return Number.isSafeInteger(value) ? BigInt(value) : value;
  }
  if (typeof value !== "object" || value === null) return value;
  if (conversion.depth++ > jsonDepthMax) throw tooDeepError();
  if (Array.isArray(value)) {
    // A callback would triple the stack frames of each level.
    const items: unknown[] = [];
    for (const item of value) items.push(withCelTypes(item, null, conversion));
    conversion.depth--;
    return items;
  }
  // The library finds an object's type in its `constructor`, which is also a valid JSON key.
  const map = new Map<string, unknown>();
  for (const name of fields ?? Object.keys(value)) {
    if (!Object.hasOwn(value, name)) continue;
    map.set(name, withCelTypes((value as Record<string, unknown>)[name], null, conversion));
  }
  conversion.depth--;
  return map;
}

function tooDeepError(): Error {
  return new Error(`The JSON is nested more than ${jsonDepthMax} levels deep`);
}
