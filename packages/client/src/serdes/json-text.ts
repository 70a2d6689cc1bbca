// JSON.stringify and JSON.parse change some values silently. These functions report them instead.
import { bounded, quoted, utf8DecodeExact } from "@sordini/base";
import { jsonDepthMax } from "@sordini/schemas/format";
import { readFrame } from "@sordini/schemas/wire";
import { SerializationError } from "../errors.ts";
import { findLargeNumbers, isLargeNumber } from "./json-numbers.ts";

type Properties = Readonly<Record<string, unknown>>;

/** A part of a value that would be read back as something else. */
export interface Change {
  readonly path: (string | number)[];
  readonly value: unknown;
}

/**
 * Returns the first part of `value` that `isAllowed` refuses, or null. That function receives the
 * parts that are not JSON, and the numbers beyond 2^53 - 1.
 */
export function findNonJson(
  value: unknown,
  isAllowed: (part: unknown, depth: number) => boolean,
  depth = 0,
): Change | null {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return null;
  if (typeof value === "number" && Math.abs(value) <= Number.MAX_SAFE_INTEGER) return null;
  checkDepth(depth);
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const change = findNonJson(value[index], isAllowed, depth + 1);
      if (change !== null) return inside(index, change);
    }
    return null;
  }
  if (!isRecord(value) || hasToJson(value)) {
    return isAllowed(value, depth) ? null : { path: [], value };
  }
  for (const key in value) {
    // An omitted property still reads as undefined.
    if (value[key] === undefined) continue;
    const change = findNonJson(value[key], isAllowed, depth + 1);
    if (change !== null && Object.hasOwn(value, key)) return inside(key, change);
  }
  return null;
}

/** Throws SerializationError beyond the deepest level that a value may have. */
export function checkDepth(depth: number): void {
  if (depth <= jsonDepthMax) return;
  throw new SerializationError(`the value is circular, or more than ${jsonDepthMax} levels deep`);
}

/** Returns whether JSON gives back an equal value, with the same prototypes and the same keys. */
export function isPlainJson(value: unknown, depth = 0): boolean {
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  if (typeof value !== "object") return typeof value === "string" || typeof value === "boolean";
  if (value === null) return true;
  if (depth > jsonDepthMax) return false;
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlainJson(item, depth + 1)) return false;
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const key in value) if (!isPlainJson((value as Properties)[key], depth + 1)) return false;
  return true;
}

/** Returns what JSON would give back for a value that is plain JSON, or else undefined. */
export function copyOfPlainJson(value: unknown, depth = 0): unknown {
  // JSON has no negative zero.
  if (value === 0) return 0;
  if (typeof value !== "object" || value === null) return isPlainJson(value) ? value : undefined;
  if (depth > jsonDepthMax || hasToJson(value)) return undefined;
  if (Array.isArray(value)) {
    const items = [];
    for (const item of value) items.push(copyOfPlainJson(item, depth + 1));
    return items.includes(undefined) ? undefined : items;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return undefined;
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const part = copy[key];
    if (typeof part === "string" || typeof part === "boolean") continue;
    const copied = copyOfPlainJson(part, depth + 1);
    if (copied === undefined) return undefined;
    if (!Object.is(copied, part)) copy[key] = copied;
  }
  return copy;
}

/** Returns a change in the member `step`, as seen from its parent. */
export function inside(step: string | number, { path, value }: Change): Change {
  return { path: [step, ...path], value };
}

/** Returns whether an object's properties are its content, unlike those of a Map or a Date. */
export function isRecord(value: unknown): value is Properties {
  if (typeof value !== "object" || value === null) return false;
  return (
    value.constructor === Object || Object.prototype.toString.call(value) === "[object Object]"
  );
}

/** Returns whether JSON.stringify would replace the value, as it replaces a Date with a string. */
export function hasToJson(value: unknown): boolean {
  return typeof (value as Properties | null | undefined)?.toJSON === "function";
}

/** Throws SerializationError for a change, and says how to avoid it. */
export function refuseChange(change: Change | null): void {
  if (change === null) return;
  const { path, value } = change;
  const isInvalidDate = value instanceof Date && Number.isNaN(value.getTime());
  const name =
    typeof value === "number" || value === undefined || isInvalidDate
      ? String(value)
      : String(Object(value).constructor?.name);
  const where = describeAt(path);
  const isSafeBigint = typeof value === "bigint" && Number.isSafeInteger(Number(value));
  const plain = isSafeBigint ? "Convert a safe integer with Number()" : "Send a string";
  const advice =
    name === "Date" || name === "BigInt"
      ? `${plain}, or use json(schema) with z.coerce.${name.toLowerCase()}().`
      : "Convert it to a plain object, an array, a string or null.";
  throw new SerializationError(
    `${name}${where} is not a JSON value, so it would be read back differently. ${advice}`,
  );
}

/** Formats a path for an error message, such as ` at "a.b"`. The root's path gives no text. */
export function describeAt(path: Change["path"]): string {
  return path.length === 0 ? "" : ` at ${quoted(path.join("."))}`;
}

/** Decodes UTF-8, and keeps a byte order mark. Throws SerializationError for other bytes. */
export function textOf(bytes: Uint8Array): string {
  const text = utf8DecodeExact(bytes);
  if (text !== null) return text;
  throw new SerializationError(
    "the bytes are not valid UTF-8. Use the serde that they were written with, or `bytes`.",
  );
}

/** Like `textOf`, and explains the bytes of a serde that uses the schema registry. */
export function jsonTextOf(bytes: Uint8Array): string {
  if (readFrame(bytes) === null) return textOf(bytes);
  throw new SerializationError(
    "invalid JSON: it seems to start with a schema id, which json() cannot read. " +
      'Use jsonSchema(schema) from "@sordini/client/json-schema", or the avro or protobuf serde.',
  );
}

/** Like JSON.parse, but throws SerializationError. It may round large numbers. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new SerializationError(`invalid JSON: ${(error as Error).message}`, { cause: error });
  }
}

/**
 * Returns whether parsed JSON has a number beyond 2^53 - 1, which may have been rounded. It visits
 * the whole value, and throws SerializationError if that is too deep for the steps that follow.
 */
export function hasLargeNumber(value: unknown, depth = 0): boolean {
  if (typeof value !== "object" || value === null) return isLargeNumber(value);
  checkDepth(depth);
  let isFound = false;
  if (Array.isArray(value)) {
    for (const item of value) if (hasLargeNumber(item, depth + 1)) isFound = true;
  } else {
    for (const key in value)
      if (hasLargeNumber((value as Properties)[key], depth + 1)) isFound = true;
  }
  return isFound;
}

/**
 * Parses JSON, with the integers beyond 2^53 - 1 as bigints. `check` gets them as the nearest
 * numbers instead, because a JSON Schema validator does not take a bigint for an integer.
 */
export function parseExactJson(text: string, check?: (value: unknown) => void): unknown {
  const value = parseJson(text);
  if (hasLargeNumber(value)) return restoreBigints(value, text, check);
  check?.(value);
  return value;
}

/**
 * Changes what JSON.parse has made of `text`, so that its integers beyond 2^53 - 1 are bigints, and
 * returns it. `check` gets the value before that. Throws SerializationError for an infinite number.
 */
export function restoreBigints(
  parsed: unknown,
  text: string,
  check?: (value: unknown) => void,
): unknown {
  const root: [unknown] = [parsed];
  const numbers = findLargeNumbers(text, root);
  if (numbers.some(({ parent, key }) => !Number.isFinite(parent[key]))) {
    const source = firstLargeNumber(text, (each) => !Number.isFinite(Number(each))) as string;
    throw new SerializationError(`the number ${describeNumber(source, text)} is too large`);
  }
  check?.(parsed);
  for (const { parent, key, source } of numbers) {
    const digits = digitsOf(source);
    parent[key] = digits === undefined ? Number(source) : BigInt(digits);
  }
  return root[0];
}

/** Throws SerializationError if valid JSON has an integer whose digits a number would not keep. */
export function refuseRounding(text: string): void {
  const source = firstLargeNumber(text, (each) => {
    const digits = digitsOf(each);
    return digits !== undefined && String(Number(digits)) !== digits;
  });
  if (source === undefined) return;
  throw new SerializationError(
    `the integer ${describeNumber(source, text)} would be rounded. ` +
      "Declare its field as z.coerce.bigint(), or leave it out of the schema.",
  );
}

/** Returns undefined unless a number is written as an integer, which may end in ".0". */
function digitsOf(source: string): string | undefined {
  return /^(-?\d+)(?:\.0+)?$/.exec(source)?.[1];
}

/** Returns the source text of the first large number in the parsed value that passes a test. */
function firstLargeNumber(text: string, test: (source: string) => boolean): string | undefined {
  let first: string | undefined;
  JSON.parse(text, (_key, value: unknown, context?: { source: string }) => {
    if (isLargeNumber(value) && context && test(context.source)) first ??= context.source;
    return value;
  });
  return first;
}

/** Returns a number's source text with its path, which JSON.parse does not give to a reviver. */
function describeNumber(source: string, text: string): string {
  const marked: unknown = JSON.parse(text, (_key, value: unknown, context?: { source: string }) =>
    context?.source === source ? Number.NaN : value,
  );
  return bounded(source) + describeAt(findNonJson(marked, Number.isFinite)?.path ?? []);
}
