import { describeTooLarge, isTooLargeToParse, utf8Decode } from "@sordini/base";
import { partOf, type SearchedRecord, type Side } from "./record.ts";

/** The variables of a filter. Each is computed only if the expression uses it. */
export class Variables {
  readonly #record: SearchedRecord;
  readonly #limitsSize: boolean;
  #key: unknown;
  #value: unknown;

  constructor(record: SearchedRecord, limitsSize: boolean) {
    this.#record = record;
    this.#limitsSize = limitsSize;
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
    const bytes = this.#record[side];
    if (this.#limitsSize && isTooLargeToParse(bytes?.length ?? 0)) {
      throw new Error(describeTooLarge(`The ${side}`));
    }
    const part = partOf(this.#record, side);
    if (part === null) return null;
    if (part.format === "binary") return new Uint8Array(bytes as Uint8Array);
    if (part.format === "text") return part.text;
    try {
      return withCelTypes(parseExactly(part.text));
    } catch (error) {
      if (error instanceof SyntaxError) return part.text;
      throw error;
    }
  }
}

/** A reviver makes parsing several times as slow, and only integers of 16 digits need one. */
function parseExactly(json: string): unknown {
  if (!/(?:^|[\s:,[-])\d{16}/.test(json)) return JSON.parse(json);
  return JSON.parse(json, (_key, value: unknown, context?: { readonly source?: string }) => {
    return typeof value === "number" ? (numberOf(context?.source ?? "") ?? value) : value;
  });
}

/** Returns the number that a text spells, or null. A whole number is exact. */
export function numberOf(text: string): number | bigint | null {
  const whole = /^(-?\d{1,40})(?:\.0+)?$/.exec(text)?.[1];
  if (whole !== undefined) return BigInt(whole);
  // Text such as "12e45678" is a hexadecimal id or a code, as it is for `sordini produce`.
  if (/^\d+e\d+$/i.test(text)) return null;
  return /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text) ? Number(text) : null;
}

/** Whole numbers become bigints, which are CEL's `int`. */
function withCelTypes(value: unknown): unknown {
  if (typeof value === "number") return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(withCelTypes);
  // The library finds an object's type in its `constructor`, which is also a valid JSON key.
  const map = new Map<string, unknown>();
  for (const name in value) map.set(name, withCelTypes((value as Record<string, unknown>)[name]));
  return map;
}
