// Confluent's registry does not validate a schema against its meta-schema. It refuses only a
// keyword that it reads, and whose value has the wrong JSON type.
import { isRecord, listKeywords, mapKeywords, schemaKeywords } from "./keywords.ts";

type Test = (value: unknown) => boolean;

interface Expectation {
  readonly test: Test;
  /** Completes the sentence "The keyword must be ...". */
  readonly description: string;
}

const typeNames = ["array", "boolean", "integer", "null", "number", "object", "string"];

const isString: Test = (value) => typeof value === "string";
const isBoolean: Test = (value) => typeof value === "boolean";
const isSchema: Test = (value) => isRecord(value) || isBoolean(value);
const isTypeName: Test = (value) => typeNames.includes(value as string);
const isPositive: Test = (value) => typeof value === "number" && value > 0;
const isInt32: Test = (value) => typeof value === "number" && value === (value | 0);
const listOf = (test: Test) => (value: unknown) => Array.isArray(value) && value.every(test);
const mapOf = (test: Test) => (value: unknown) =>
  isRecord(value) && Object.values(value).every(test);
const either = (a: Test, b: Test) => (value: unknown) => a(value) || b(value);

function expect(keys: readonly string[], test: Test, description: string) {
  return keys.map((key): [string, Expectation] => [key, { test, description }]);
}

const counts = ["Length", "Items", "Properties", "Contains"].flatMap((what) => [
  `min${what}`,
  `max${what}`,
]);
const exclusiveBounds = ["exclusiveMinimum", "exclusiveMaximum"];

/** What our validator needs, whatever the draft. */
const usable = new Map([
  ...expect([...schemaKeywords, "additionalItems"], isSchema, "a schema"),
  ...expect(listKeywords, listOf(isSchema), "an array of schemas"),
  ...expect(mapKeywords, mapOf(isSchema), "an object of schemas"),
  ...expect(["items"], either(isSchema, listOf(isSchema)), "a schema or an array of schemas"),
  ...expect(["type"], either(isTypeName, listOf(isTypeName)), `one of ${typeNames.join(", ")}`),
  ...expect(["title", "description", "pattern", "format", "$ref"], isString, "a string"),
  ...expect(["uniqueItems", "readOnly", "writeOnly"], isBoolean, "true or false"),
  ...expect(
    [...counts, "minimum", "maximum", "multipleOf"],
    (value) => typeof value === "number",
    "a number",
  ),
  ...expect(exclusiveBounds, either(Number.isFinite, isBoolean), "a number"),
  ...expect(["enum"], Array.isArray, "an array"),
  ...expect(["required"], listOf(isString), "an array of names"),
  ...expect(["dependentRequired"], mapOf(listOf(isString)), "an object of arrays of names"),
  ...expect(
    ["dependencies"],
    mapOf(either(isSchema, listOf(isString))),
    "an object of schemas or arrays of names",
  ),
]);

const draft7 = new Map([
  ...usable,
  ...expect(exclusiveBounds, Number.isFinite, "a number"),
  ...expect(counts, isInt32, "a 32-bit integer"),
  ...expect(["multipleOf"], isPositive, "a positive number"),
  ...expect(["$id", "$schema"], isString, "a string"),
]);

const without = (expectations: ReadonlyMap<string, Expectation>, keys: readonly string[]) =>
  [...expectations].filter(([key]) => !keys.includes(key));

const draft6 = new Map(without(draft7, ["readOnly", "writeOnly"]));

const draft4 = new Map([
  ...without(draft6, ["$id"]),
  ...expect(exclusiveBounds, isBoolean, "true or false"),
]);

const draft2019 = new Map([
  ...without(usable, ["dependencies"]),
  ...expect(exclusiveBounds, Number.isFinite, "a number"),
  ...expect(["deprecated"], isBoolean, "true or false"),
]);

const draft2020 = new Map([
  ...without(draft2019, ["additionalItems"]),
  ...expect(["items"], isSchema, 'a schema; use "prefixItems" of draft 2020-12 for a tuple'),
]);

const byDraft = { 4: draft4, 6: draft6, 7: draft7, 2019: draft2019, 2020: draft2020 };

/** Returns false if a keyword's value means nothing. Such a keyword is ignored. */
export function isUsable(key: string, value: unknown): boolean {
  const isEmptyList = Array.isArray(value) && value.length === 0;
  if (isEmptyList && (key === "type" || listKeywords.includes(key))) return false;
  return usable.get(key)?.test(value) ?? true;
}

/** Returns what the value should be if a new schema may not have it, and otherwise null. */
export function checkKeyword(
  key: string,
  value: unknown,
  draft: keyof typeof byDraft,
): string | null {
  const expectation = byDraft[draft].get(key);
  return expectation === undefined || expectation.test(value) ? null : expectation.description;
}
