import { SerializationError } from "../errors.ts";
import { loneSurrogateProblem } from "../options/options.ts";
import type { ParsedJson, Serde } from "../types/serde.ts";
import type { StandardSchema } from "../types/standard-schema.ts";
import { stringifyWithBigints } from "./json-bigints.ts";
import {
  findNonJson,
  hasToJson,
  jsonTextOf,
  parseExactJson,
  refuseChange,
  textOf,
} from "./json-text.ts";
import { standardJson } from "./standard-json.ts";

/**
 * A serde for UTF-8 strings. It keeps a byte order mark, and throws for invalid UTF-8 and
 * for a string with a lone surrogate.
 */
export const string: Serde<string> = {
  serialize(value) {
    if (typeof value !== "string") {
      throw new SerializationError(`expected a string, got a value of type ${typeof value}`);
    }
    if (value.isWellFormed()) return value;
    throw new SerializationError(`the string ${loneSurrogateProblem}`);
  },
  deserialize: textOf,
};

/** A serde for raw bytes. A received value is a view into its batch. */
export const bytes: Serde<Uint8Array> = {
  serialize: (value) => value,
  deserialize: (value) => value,
};

/**
 * Returns a serde for JSON values of type `T`, which is not validated. An object with `toJSON` is
 * stored as that method's result, so a Date is received as a string, and typed as one. It throws
 * for a value that JSON would lose, such as NaN or a Map. An integer beyond ±(2^53 - 1) is received
 * as a bigint, and only such bigints can be sent, so type a 64-bit field as `number | bigint`.
 */
export function json<T = unknown>(): Serde<T, ParsedJson<T>>;
/**
 * Returns a serde for JSON that is validated by a synchronous Standard Schema, such as one from
 * Zod, Valibot or ArkType. You send the schema's input type and receive its output type. The record
 * stores that output, after Zod's `encode` for codecs, so it has the defaults and no undeclared
 * field. Sending throws if the stored form would be read back differently, as after a one-way
 * transform. It also throws for a key that is not in its stored form, for an undeclared field that
 * differs from a missing one only in case, `_` or `-`, and for one that ArkType would pass on. A
 * `z.strictObject` refuses all undeclared fields when sending, and drops them when receiving.
 */
export function json<S extends StandardSchema>(schema: S): Serde<InputOf<S>, OutputOf<S>>;
export function json(schema?: StandardSchema): Serde<unknown> {
  if (schema === undefined) return { serialize: toJson, deserialize: fromJson };
  return standardJson(schema);
}

/**
 * Returns the format of `bytes`, `string` and `json()`, and null for any other serde. These run no
 * code of the application, so a consumer may decode them before they are read.
 */
export function plainFormatOf(serde: Serde<unknown>): "bytes" | "string" | "json" | null {
  if (serde.preparation !== undefined) return null;
  if (serde.deserialize === fromJson) return "json";
  if (serde.deserialize === textOf) return "string";
  return serde.deserialize === bytes.deserialize ? "bytes" : null;
}

type TypesOf<S extends StandardSchema> = NonNullable<S["~standard"]["types"]>;
type InputOf<S extends StandardSchema> = TypesOf<S>["input"];
type OutputOf<S extends StandardSchema> = TypesOf<S>["output"];

function toJson(value: unknown): string {
  let hasBigint = false;
  const hasJsonForm = (part: unknown, depth: number): boolean => {
    if (isLargeBigint(part)) {
      hasBigint = true;
      return true;
    }
    // Formatting a Date takes longer than all other work on a small record.
    if (isStandardDate(part) && !Number.isNaN(part.getTime())) return true;
    // The `toJSON` of a Buffer returns an array of numbers, and that of an invalid Date null.
    if (!hasToJson(part) || part instanceof Uint8Array) return Number.isFinite(part);
    const converted = (part as { toJSON(): unknown }).toJSON();
    if (part instanceof Date && converted === null) return false;
    return findNonJson(converted, hasJsonForm, depth + 1) === null;
  };
  refuseChange(findNonJson(value, hasJsonForm));
  return hasBigint ? stringifyWithBigints(value) : JSON.stringify(value);
}

const { toJSON, toISOString } = Date.prototype as Record<"toJSON" | "toISOString", unknown>;

/** Returns whether a value is a Date that JSON.stringify writes in the usual way. */
function isStandardDate(value: unknown): value is Date {
  return value instanceof Date && value.toJSON === toJSON && value.toISOString === toISOString;
}

/** Returns whether a value is a bigint that `fromJson` would read back as one. */
function isLargeBigint(value: unknown): boolean {
  if (typeof value !== "bigint") return false;
  const rounded = Number(value);
  return Number.isFinite(rounded) && !Number.isSafeInteger(rounded);
}

function fromJson(bytes: Uint8Array): unknown {
  return parseExactJson(jsonTextOf(bytes));
}
