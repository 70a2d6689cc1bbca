import { utf8DecodeExact } from "@sordini/base";
import { isDeeperThan, isStackOverflow, nestingDepthMax } from "@sordini/schemas/format";
import { readFrame } from "@sordini/schemas/wire";
import { SerializationError } from "../errors.ts";
import { stringifyWithBigints } from "./json-bigints.ts";
import {
  findChangedType,
  findDifference,
  findNonJson,
  hasLargeNumber,
  hasSameContent,
  hasToJson,
  isPlainJson,
  parseExactJson,
  parseJson,
  refuseChange,
  refuseRounding,
  restoreBigints,
} from "./json-text.ts";
import { loneSurrogateProblem } from "../options/options.ts";
import { type SchemaRunner, withDefaults } from "./defaults.ts";
import { isArkType } from "./structure.ts";
import { refuseChangedKey, undeclaredFieldsOf, withoutFields } from "./undeclared.ts";
import type { ParsedJson, Serde } from "../types/serde.ts";
import type { SchemaIssue, SchemaResult, StandardSchema } from "../types/standard-schema.ts";
import { deleteUnknownKeys } from "./unknown-keys.ts";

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
  deserialize(bytes) {
    const text = utf8DecodeExact(bytes);
    if (text !== null) return text;
    throw new SerializationError(
      "the bytes are not valid UTF-8. Use the serde that they were written with, or `bytes`.",
    );
  },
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
 * zod, Valibot or ArkType. Values are validated when sent, and validated and transformed when
 * received. You send the schema's input type and receive its output type. A Date or bigint needs a
 * schema that revives it, such as `z.coerce.date()`. Defaults are filled in when sending, and
 * stored. With those three libraries, a value's undeclared fields are not stored. Sending throws if
 * a key has one, or if one differs from a missing field only in case, `_` or `-`. A
 * `z.strictObject` refuses all undeclared fields when sending, and drops them when receiving.
 */
export function json<S extends StandardSchema>(schema: S): Serde<InputOf<S>, OutputOf<S>>;
export function json(schema?: StandardSchema): Serde<unknown> {
  if (schema === undefined) return { serialize: toJson, deserialize: fromJson };
  return schemaJson(schema, (value) => value);
}

/** Returns the serde of `json(schema)`, which passes each key or value through `prepare` first. */
export function schemaJson(
  schema: StandardSchema,
  prepare: (value: unknown) => unknown,
): Serde<unknown> {
  const write = (value: unknown, undeclared: Undeclared) => {
    try {
      return toValidatedJson(schema, prepare(value), undeclared);
    } catch (error) {
      throw explainOverflow(error);
    }
  };
  const serde: Serde<unknown> = {
    serialize: (value) => write(value, "omit"),
    deserialize(value) {
      try {
        return outputOf(read(schema, jsonTextOf(value)));
      } catch (error) {
        throw explainOverflow(error);
      }
    },
  };
  // If the property were enumerable, the method in `{ ...serde, serialize }` would be ignored.
  return Object.defineProperty(serde, "serializeKey", { value: write });
}

/** A schema's library sees a value first, and may overflow the stack below our own limit. */
function explainOverflow(cause: unknown): unknown {
  if (!isStackOverflow(cause)) return cause;
  return new SerializationError(`the value is ${tooDeepForSchema}`, { cause });
}

const tooDeepForSchema = "circular, or too deep for its schema's library";

/** What happens to the fields that a schema does not declare. */
type Undeclared = "omit" | "refuse" | "keep";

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

function jsonTextOf(bytes: Uint8Array): string {
  if (readFrame(bytes) === null) return string.deserialize(bytes);
  throw new SerializationError(
    "invalid JSON: it seems to start with a schema id, which json() cannot read. " +
      'Use jsonSchema(schema) from "./json-schema.ts", or the avro or protobuf serde.',
  );
}

function fromJson(bytes: Uint8Array): unknown {
  return readJson(bytes);
}

/** Like `parseExactJson`, for the bytes of a key or value. */
export function readJson(bytes: Uint8Array, check?: (value: unknown) => void): unknown {
  return parseExactJson(jsonTextOf(bytes), check);
}

function toValidatedJson(schema: StandardSchema, value: unknown, undeclared: Undeclared): string {
  const output = outputOf(validate(schema, value));
  // Usually the output shows that the schema has removed nothing and added nothing.
  if (hasSameContent(value, output) && !isArkType(schema)) return encode(schema, value, output);
  const fieldsIn = (input: unknown) =>
    undeclared === "keep" ? [] : undeclaredFieldsOf(schema, { input, output });
  // A default would hide that a field is misspelled, so the search comes first.
  let fields = fieldsIn(value);
  const input = withDefaults(schema, { input: value, output }, runner);
  // The copy of an instance has the results of its getters too.
  if (input !== value && !isPlainJson(value)) fields = fieldsIn(input);
  if (fields.length === 0) return encode(schema, input, output);
  const declared = withoutFields(schema, { input, output }, fields);
  if (undeclared === "refuse") refuseChangedKey(declared.removed);
  if (declared.isOutputSame) return encode(schema, declared.value, output);
  const result = validate(schema, declared.value);
  if (result.issues === undefined) return encode(schema, declared.value, result.value);
  // The schema may accept a default only as JSON, such as a Date that it parses from a string.
  const received = outputOf(read(schema, stringifyWithBigints(declared.value)), roundTripProblem);
  return encode(schema, declared.value, isArkType(schema) ? received : output);
}

const roundTripProblem = "the value would not match its schema after a JSON round trip";

// This tries values that the application never sent, for which a transform may throw. That only
// means that the schema does not accept the value.
const runner: SchemaRunner = {
  isReadAs(schema, { input, output }) {
    try {
      const received = outputOf(
        isOwnJsonForm(input)
          ? validateKnownKeys(schema, input)
          : read(schema, encode(schema, input, output)),
      );
      return findDifference(output, received) === null && findDifference(received, output) === null;
    } catch {
      return false;
    }
  },
};

/** Returns whether JSON would give back this very value, as it does for most defaults. */
function isOwnJsonForm(value: unknown): boolean {
  return typeof value !== "object" && isPlainJson(value) && !Object.is(value, -0);
}

/** Returns the JSON of a value for which the schema's output is `sent`. */
function encode(schema: StandardSchema, value: unknown, sent: unknown): string {
  if (isPlainJson(value)) return JSON.stringify(value);
  // Any other value is read back once, to see whether the schema revives it.
  const typesToRevive: string[] = [];
  const mayBeRevived = (part: unknown) => {
    typesToRevive.push(typeof part);
    return typeof part === "bigint" || Number.isFinite(part) || hasToJson(part);
  };
  refuseChange(findNonJson(value, mayBeRevived));
  const text = typesToRevive.includes("bigint")
    ? stringifyWithBigints(value)
    : JSON.stringify(value);
  const received = outputOf(read(schema, text), roundTripProblem);
  if (typesToRevive.length > 0) refuseChange(findChangedType(sent, received));
  return text;
}

/** The schema first gets large integers as bigints, so that it can keep or ignore them. */
function read(schema: StandardSchema, text: string): SchemaResult<unknown> {
  const value = parseJson(text);
  if (!hasLargeNumber(value)) return validateKnownKeys(schema, value);
  const exact = validateKnownKeys(schema, restoreBigints(value, text));
  if (exact.issues === undefined) return exact;
  refuseRounding(text);
  return validateKnownKeys(schema, parseJson(text));
}

function validateKnownKeys(schema: StandardSchema, value: unknown): SchemaResult<unknown> {
  const result = validate(schema, value);
  if (result.issues === undefined || !deleteUnknownKeys(value, result.issues)) return result;
  return validate(schema, value);
}

function validate(schema: StandardSchema, value: unknown): SchemaResult<unknown> {
  const result = schema["~standard"].validate(value);
  if (result instanceof Promise) {
    result.catch(() => {}); // Avoid an unhandled rejection.
    // Zod also returns a promise if it has overflowed the stack.
    if (isDeeperThan(value, nestingDepthMax)) {
      throw new SerializationError(`the value is ${tooDeepForSchema}`);
    }
    throw new SerializationError(
      "the schema validates asynchronously, but a serde must be synchronous",
    );
  }
  return result;
}

function outputOf(
  result: SchemaResult<unknown>,
  problem = "the value does not match its schema",
): unknown {
  if (result.issues === undefined) return result.value;
  const issues = result.issues.map(describeIssue).join("; ");
  throw new SerializationError(`${problem}: ${issues}`);
}

function describeIssue({ message, path }: SchemaIssue): string {
  if (path === undefined || path.length === 0) return message;
  const keys = path.map((segment) => String(typeof segment === "object" ? segment.key : segment));
  return `${keys.join(".")}: ${message}`;
}
