// In CEL, values of different types are unequal, and texts are ordered by their characters. But
// keys, headers, times and Protobuf's 64-bit integers are all text. So these operators compare what
// a text spells, and throw where the answer would depend only on the types.
import { Optional } from "@marcbachmann/cel-js";
import { Duration, UnsignedInt } from "@marcbachmann/cel-js/evaluator";
import { timeOf } from "./times.ts";
import { numberOf } from "./variables.ts";

type Comparison = (a: unknown, b: unknown) => boolean;

/** The operators that replace the library's. They throw an error for the user. */
export const comparisons: Readonly<Record<string, Comparison>> = {
  "==": (a, b) => equals(a, b) ?? refuse(a, b),
  "!=": (a, b) => !(equals(a, b) ?? refuse(a, b)),
  "<": (a, b) => (order(a, b) ?? refuse(a, b)) < 0,
  "<=": (a, b) => (order(a, b) ?? refuse(a, b)) <= 0,
  ">": (a, b) => (order(a, b) ?? refuse(a, b)) > 0,
  ">=": (a, b) => (order(a, b) ?? refuse(a, b)) >= 0,
  in: isIn,
};

/** Returns null if the two cannot be compared. */
export function equals(a: unknown, b: unknown): boolean | null {
  if (a === b) return true;
  if (a === null || b === null) return false;
  // As numbers, the postal codes "01234" and "1234" would be equal.
  if (typeof a === "string" && typeof b === "string" && !(timeOf(a) && timeOf(b))) return false;
  if (isOtherSpelling(a, b) || isOtherSpelling(b, a)) return false;
  if (a instanceof Uint8Array && b instanceof Uint8Array) return Buffer.compare(a, b) === 0;
  const [left, right] = [entriesOf(a), entriesOf(b)];
  if (left === null || right === null || Array.isArray(a) !== Array.isArray(b)) {
    const sign = order(a, b);
    if (sign !== null) return sign === 0;
    // A result of `type()` is equal only to itself.
    return kindOf(a) === "a type" && kindOf(b) === "a type" ? false : null;
  }
  if (left.size !== right.size) return false;
  const results = Array.from(
    left,
    ([name, item]) => right.has(name) && equals(item, right.get(name)),
  );
  return results.includes(false) ? false : results.includes(null) ? null : true;
}

/** Text equals a number only in its canonical spelling, because "007" and "1.10" may be codes. */
function isOtherSpelling(text: unknown, number: unknown): boolean {
  if (typeof text !== "string" || typeof number === "string") return false;
  const spelled = numberOf(text);
  return spelled !== null && String(spelled) !== text && numericOf(number) !== null;
}

/** It is enough that one item can be compared, because a list may mix types. */
function isIn(value: unknown, collection: unknown): boolean {
  if (typeof value === "string" && collection instanceof Map) return collection.has(value);
  const entries = Array.isArray(collection) ? collection : entriesOf(collection);
  if (entries === null) throw new Error(`"in" needs a list, not ${describe(collection)}`);
  const items: readonly unknown[] = Array.isArray(entries) ? entries : [...entries.keys()];
  if (items.some((item) => equals(value, item))) return true;
  const present = items.filter((item) => item !== null);
  const isComparable = present.length === 0 || present.some((item) => equals(value, item) !== null);
  return isComparable ? false : refuse(value, present[0]);
}

/** Returns a negative number if `a` is first, 0 for a tie, and null if there is no order. */
function order(a: unknown, b: unknown): number | null {
  const x = numericOf(a);
  const y = x === null ? null : numericOf(b);
  if (x !== null && y !== null) return isFloatOf(x, y) || isFloatOf(y, x) ? 0 : signOf(x, y);
  const [from, to] = [timeOf(a), timeOf(b)];
  if (from !== null && to !== null) {
    const kinds = [from.kind, to.kind];
    if (kinds.includes("local") && kinds.includes("instant")) return null;
    return from.date.getTime() - to.date.getTime() || from.nanos - to.nanos;
  }
  if (typeof a === "string" && typeof b === "string") {
    // As text, a time is in order with "2026-01", but not with "01/31/2026".
    const isOrdered = (from ?? to) === null || [a, b].every((text) => /^\d{4}(?:-|$)/.test(text));
    return isOrdered ? signOf(a, b) : null;
  }
  if (isBoolean(a) && isBoolean(b)) return signOf(String(a), String(b));
  const areDurations = kindOf(a) === "a duration" && kindOf(b) === "a duration";
  return areDurations ? signOf(Number(a), Number(b)) : null;
}

function signOf<T extends string | number | bigint>(a: T, b: T): number {
  if (a < b) return -1;
  if (a > b) return 1;
  return a >= b ? 0 : Number.NaN;
}

function numericOf(value: unknown): number | bigint | null {
  if (typeof value === "number" || typeof value === "bigint") return value;
  if (typeof value === "string") return numberOf(value);
  return value instanceof UnsignedInt ? value.valueOf() : null;
}

/** Whether `long` is `short` as a 32-bit float is printed: 0.10000000149011612 for 0.1. */
function isFloatOf(long: number | bigint, short: number | bigint): boolean {
  if (typeof long !== "number" || typeof short !== "number") return false;
  return Math.fround(short) === long && Number(long.toPrecision(12)) !== long;
}

function isBoolean(value: unknown): boolean {
  return typeof value === "boolean" || value === "true" || value === "false";
}

/** A record's objects are Maps, and those that a filter spells out are plain objects. */
function entriesOf(value: unknown): ReadonlyMap<string, unknown> | null {
  if (value instanceof Map) return value;
  const hasEntries = Array.isArray(value) || kindOf(value) === "an object";
  return hasEntries ? new Map(Object.entries(value as object)) : null;
}

function kindOf(value: unknown): string {
  if (typeof value !== "object" || value === null) return "a scalar";
  if (value instanceof Duration) return "a duration";
  if (value instanceof Optional) return "an optional value without orValue()";
  if (value instanceof Date) return "a timestamp";
  if (value instanceof Uint8Array) return "binary data";
  if (Array.isArray(value)) return "a list";
  if (value instanceof Map || Object.getPrototypeOf(value) === Object.prototype) return "an object";
  return "a type";
}

function describe(value: unknown): string {
  if (typeof value === "string") return `the text ${JSON.stringify(value.slice(0, 40))}`;
  const number = numericOf(value);
  if (number !== null) return `the number ${number}`;
  return kindOf(value) === "a scalar" ? String(value) : kindOf(value);
}

function refuse(a: unknown, b: unknown): never {
  const timeCount = [a, b].filter((side) => timeOf(side) !== null).length;
  const advice = [
    "Write both sides in the form that the record shows",
    "A time compares with ISO 8601 text and with timestamp(SECONDS)",
    "Only one of them has a time zone, so write the other in the same way",
  ][timeCount];
  throw new Error(`Cannot compare ${describe(a)} with ${describe(b)}. ${advice}`);
}
