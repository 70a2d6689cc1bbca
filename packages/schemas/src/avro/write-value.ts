import { types } from "node:util";
import { bounded, quoted } from "@sordini/base";
import { describePath, joinPath } from "../field-path.ts";
import { SchemaError, tooDeepError, valueDepthMax } from "../format.ts";
import { plainSpelling, refusesMisspellings, type Spellings, spellingsOf } from "../spelling.ts";
import { AvroWriter } from "./binary.ts";
import { encodeDefault } from "./encode.ts";
import {
  dateUnitMsOf,
  decimalTypeOf,
  formatDecimal,
  parseScaled,
  timeTypeOf,
  twosComplement,
} from "./logical-types.ts";
import {
  type AvroType,
  branchName,
  type Field,
  type RecordType,
  typeNameKey,
  type UnionType,
} from "./types.ts";

/**
 * Converts a JavaScript value to Avro's binary encoding. A long is a bigint or a safe integer,
 * bytes are a Uint8Array, and a logical type is its underlying type. A union's value is not
 * wrapped, but a record may name its branch in `$typeName`. Missing fields get their defaults, and
 * unknown ones are ignored, unless they misspell a missing one. A date or timestamp-millis may be a
 * Date, and a decimal may be a string such as "19.99", which is never rounded. Throws SchemaError.
 */
export function avroFromValue(type: AvroType, value: unknown): Uint8Array {
  const writer = new ValueWriter();
  const mismatch = write(type, value, writer);
  if (mismatch === null && writer.misspelling !== null) throw new SchemaError(writer.misspelling);
  if (mismatch === null) return writer.finish();
  const { path, reason } = mismatch;
  throw new SchemaError(
    `The value does not match its Avro schema at ${describePath(path)}: ${reason}`,
  );
}

class ValueWriter extends AvroWriter {
  /** Describes a misspelled field. As a mismatch, it would make a union choose another branch. */
  misspelling: string | null = null;
  /** The number of records, arrays and maps that are being written. */
  depth = 0;
}

interface Mismatch {
  readonly path: string;
  readonly reason: string;
}

type Fields = Readonly<Record<string, unknown>>;

const spellingsByRecord = new WeakMap<RecordType, Spellings>();
const floatBytes = Buffer.alloc(8);
const defaults = new WeakMap<Field, Uint8Array | null>();

/**
 * Returns null, or the reason why the value does not fit. `fits` justifies the casts. The functions
 * that recurse leave other work to helpers, so that `valueDepthMax` levels of them fit the stack.
 */
function write(type: AvroType, value: unknown, writer: ValueWriter): Mismatch | null {
  if (!fits(type, value)) return unexpected(type, value);
  if (type.kind === "union") return writeUnion(type, value, writer);
  if (type.kind !== "record" && type.kind !== "array" && type.kind !== "map") {
    writeScalar(type, value, writer);
    return null;
  }
  if (++writer.depth > valueDepthMax) throw tooDeepError();
  const mismatch =
    type.kind === "record"
      ? writeRecord(type, value as Fields, writer)
      : writeBlock(type, value as object, writer);
  writer.depth--;
  return mismatch;
}

function unexpected(type: AvroType, value: unknown): Mismatch {
  return { path: "", reason: `expected ${describeType(type)}, but got ${describeValue(value)}` };
}

function writeScalar(
  type: Exclude<AvroType, { kind: "union" | "record" | "array" | "map" }>,
  value: unknown,
  writer: ValueWriter,
): void {
  switch (type.kind) {
    case "null":
      break;
    case "boolean":
      writer.fixed([Number(value)]);
      break;
    case "int":
    case "long":
      writer.long(unitsOfDate(type, value) ?? (value as number | bigint));
      break;
    case "float":
      writer.fixed(floatBytes.subarray(0, floatBytes.writeFloatLE(value as number)));
      break;
    case "double":
      writer.fixed(floatBytes.subarray(0, floatBytes.writeDoubleLE(value as number)));
      break;
    case "string":
      writer.string(value as string);
      break;
    case "bytes":
      writer.bytes(bytesOf(type, value) as Uint8Array);
      break;
    case "fixed":
      writer.fixed(bytesOf(type, value) as Uint8Array);
      break;
    case "enum":
      writer.long(type.symbols.indexOf(value as string));
      break;
  }
}

/** Checks the value itself, but not the fields or items inside it. */
function fits(type: AvroType, value: unknown): boolean {
  if (dateUnitMsOf(type) !== null) return unitsOfDate(type, value) !== null;
  switch (type.kind) {
    case "null":
      return value === null;
    case "boolean":
      return typeof value === "boolean";
    case "string":
      return typeof value === "string" && value.isWellFormed();
    case "int":
      return typeof value === "number" && (value | 0) === value;
    case "long":
      if (typeof value === "bigint") return BigInt.asIntN(64, value) === value;
      return Number.isSafeInteger(value);
    case "float":
      // A float may round a number, but not to infinity.
      return (
        typeof value === "number" && Number.isFinite(Math.fround(value)) === Number.isFinite(value)
      );
    case "double":
      return typeof value === "number";
    case "bytes":
      return bytesOf(type, value) !== null;
    case "fixed":
      return bytesOf(type, value)?.length === type.size;
    case "enum":
      return type.symbols.includes(value as string);
    case "array":
      return Array.isArray(value);
    case "map":
    case "record":
      // This excludes a Map or a Date, which would be written as if it were empty.
      return Object.prototype.toString.call(value) === "[object Object]";
    case "union":
      return type.branches.some((branch) => fits(branch, value));
  }
}

/** Returns the bytes to store, or null. A decimal takes no number, which may already be rounded. */
function bytesOf(type: AvroType, value: unknown): Uint8Array | null {
  if (value instanceof Uint8Array) return value;
  const decimal = decimalTypeOf(type);
  if (decimal === null || typeof value !== "string") return null;
  const unscaled = parseScaled(value, decimal);
  return unscaled === null ? null : twosComplement(unscaled, type.kind === "fixed" ? type.size : 1);
}

/** Returns the days or milliseconds to store, or null unless they are read as exactly that time. */
function unitsOfDate(type: AvroType, value: unknown): number | null {
  const unitMs = dateUnitMsOf(type);
  if (unitMs === null) return null;
  const isCount = typeof value === "number" || typeof value === "bigint";
  if (!isCount && !types.isDate(value)) return null;
  const units = isCount ? Number(value) : Number(value) / unitMs;
  return Number.isInteger(units) && !Number.isNaN(new Date(units * unitMs).getTime())
    ? units
    : null;
}

function writeRecord(type: RecordType, value: Fields, writer: ValueWriter): Mismatch | null {
  let isComplete = true;
  for (const field of type.fields.values()) {
    const given = fieldOf(value, field.name);
    if (given === undefined) isComplete = false;
    const fallback = given === undefined ? defaultOf(field) : null;
    if (fallback !== null) writer.fixed(fallback);
    const mismatch = fallback === null ? write(field.type, given, writer) : null;
    if (mismatch !== null) return inside(field.name, mismatch);
  }
  if (!isComplete && refusesMisspellings()) writer.misspelling ??= findMisspelling(type, value);
  return null;
}

function findMisspelling(type: RecordType, value: Fields): string | null {
  for (const key in value) {
    if (type.fields.has(key) || value[key] === undefined) continue;
    const spellings = spellingsByRecord.get(type) ?? spellingsOf(type.fields.keys());
    spellingsByRecord.set(type, spellings);
    const similar = spellings.get(plainSpelling(key));
    const intended = similar?.find((name) => fieldOf(value, name) === undefined);
    if (intended === undefined) continue;
    return `The field ${quoted(key)} of ${type.name} must be set as ${intended}`;
  }
  return null;
}

/** Accepts the getters of a class, but not what every object inherits, such as `constructor`. */
function fieldOf(value: Fields, name: string): unknown {
  const given = value[name];
  return typeof given === "function" && name in Object.prototype ? undefined : given;
}

function defaultOf(field: Field): Uint8Array | null {
  if (!defaults.has(field)) defaults.set(field, encodeDefault(field));
  return defaults.get(field) ?? null;
}

/** Writes the items of an array, whose keys are numbers, or the entries of a map. */
function writeBlock(
  block: Extract<AvroType, { kind: "array" | "map" }>,
  content: object,
  writer: ValueWriter,
): Mismatch | null {
  const type = block.kind === "array" ? block.items : block.values;
  const entries: readonly [number | string, unknown][] =
    block.kind === "array" ? [...(content as unknown[]).entries()] : Object.entries(content);
  if (entries.length > 0) writer.long(entries.length);
  for (const [key, value] of entries) {
    if (typeof key === "string") {
      if (!key.isWellFormed()) return { path: "", reason: `a key is ${describeValue(key)}` };
      writer.string(key);
    }
    const mismatch = write(type, value, writer);
    if (mismatch !== null) return inside(typeof key === "string" ? key : `[${key}]`, mismatch);
  }
  writer.long(0);
  return null;
}

/** Uses the branch that the value names, or else the first of those that change it the least. */
function writeUnion({ branches }: UnionType, value: unknown, writer: ValueWriter): Mismatch | null {
  const candidates = candidatesOf(branches, value);
  const { length: start, misspelling } = writer;
  let first: Mismatch | null = null;
  for (let index = 0; index < candidates.length; index++) {
    const branch = candidates[index] as AvroType;
    writer.length = start;
    writer.misspelling = misspelling;
    writer.long(branches.indexOf(branch));
    const mismatch = write(branch, value, writer);
    if (mismatch === null) {
      if (branch.kind === "record") checkUnambiguous(branch, value, candidates.slice(index + 1));
      return null;
    }
    first ??= mismatch;
  }
  return first;
}

function candidatesOf(branches: readonly AvroType[], value: unknown): AvroType[] {
  const fitting = branches.filter((branch) => fits(branch, value));
  const named = fitting.find(
    (branch) => branch.kind === "record" && branch.name === (value as Fields)[typeNameKey],
  );
  if (named !== undefined) return [named];
  return fitting.sort((a, b) => changeOf(a, value) - changeOf(b, value));
}

/** Throws, because a guess could store one kind of event as another that has the same fields. */
function checkUnambiguous(chosen: RecordType, value: unknown, others: readonly AvroType[]): void {
  const rival = others.find(
    (other) =>
      other.kind === "record" &&
      changeOf(other, value) === changeOf(chosen, value) &&
      write(other, value, new ValueWriter()) === null,
  );
  if (rival === undefined) return;
  throw new SchemaError(
    `A value fits both ${chosen.name} and ${branchName(rival)} in a union of its Avro schema. ` +
      `Set its property ${typeNameKey} to one of these names.`,
  );
}

/** Ranks how much a branch would change a value. Losing a field is worse than gaining one. */
function changeOf(type: AvroType, value: unknown): 0 | 1 | 2 {
  if (dateUnitMsOf(type) !== null) return types.isDate(value) ? 0 : 2;
  const decimal = decimalTypeOf(type);
  if (decimal !== null) {
    return formatDecimal(Buffer.from(bytesOf(type, value) as Uint8Array), decimal) === value
      ? 0
      : 1;
  }
  if (type.kind === "long") return typeof value === "number" ? 1 : 0;
  if (type.kind === "float") return Math.fround(value as number) === value ? 0 : 2;
  if (type.kind !== "record") return 0;
  const names = Object.keys(value as Fields);
  if (names.some((name) => !type.fields.has(name))) return 2;
  return names.length === type.fields.size ? 0 : 1;
}

function inside(step: string, { path, reason }: Mismatch): Mismatch {
  return { path: joinPath(step, path), reason };
}

function describeType(type: AvroType): string {
  const unitMs = dateUnitMsOf(type);
  if (unitMs === 1) return "a valid Date, or its milliseconds since 1970";
  if (unitMs !== null) return "a Date at midnight UTC, or its days since 1970";
  const decimal = describeDecimal(type);
  if (decimal !== null) return decimal;
  const hint = timeTypeOf(type) === null ? "" : " (only date and timestamp-millis take a Date)";
  switch (type.kind) {
    case "int":
      return `a 32-bit integer${hint}`;
    case "long":
      return `a 64-bit bigint or a safe integer${hint}`;
    case "bytes":
      return "a Uint8Array";
    case "fixed":
      return `a Uint8Array of ${type.size} bytes`;
    case "enum":
      return `one of ${bounded(type.symbols.join(", "))}`;
    case "union": {
      const names = type.branches.map((branch) => describeDecimal(branch) ?? branchName(branch));
      return `one of the types ${bounded(names.join(", "))}`;
    }
    case "map":
    case "record":
      return "an object";
    default:
      return `the type ${type.kind}`;
  }
}

function describeDecimal(type: AvroType): string | null {
  const decimal = decimalTypeOf(type);
  if (decimal === null) return null;
  const size = type.kind === "fixed" ? `, that fits into ${type.size} bytes` : "";
  const { precision, scale } = decimal;
  return `a decimal string of up to ${precision} digits, ${scale} after the point${size}`;
}

function describeValue(value: unknown): string {
  if (typeof value === "string") {
    return value.isWellFormed() ? quoted(value) : "a string with a lone surrogate";
  }
  if (typeof value !== "object" || value === null) return bounded(String(value));
  return `an instance of ${value.constructor?.name ?? "Object"}`;
}
