import { bounded, quoted } from "@sordini/base";
import { isArray, isObject, type Json, JsonNumber, parseJson } from "../exact-json.ts";
import { describePath, joinPath } from "../field-path.ts";
import { nestingDepthMax, SchemaError } from "../format.ts";
import { AvroWriter } from "./binary.ts";
import { decimalTypeOf, isUuid, parseScaled, timeTypeOf, twosComplement } from "./logical-types.ts";
import {
  type AvroType,
  branchName,
  type Field,
  type FixedType,
  type PrimitiveType,
  type RecordType,
  type UnionType,
} from "./types.ts";
import { indexUnion, kindOfValue } from "./unions.ts";

/**
 * Converts JSON text to Avro's binary encoding. It accepts what `avroToJson` returns, tagged and
 * plain union values, and numbers for dates and times. A missing field gets its default.
 */
export function avroFromJson(type: AvroType, text: string): Uint8Array {
  const encoder = new Encoder(text.length);
  const mismatch = encoder.write(type, parseJson(text, "The value"), topLevel);
  if (mismatch === null) return encoder.writer.finish();
  const { path, reason } = mismatch;
  throw new SchemaError(
    `The value does not match its Avro schema at ${describePath(path)}: ${reason}`,
  );
}

/** Returns true if a reader can fill in the field from its default. */
export function hasValidDefault(field: Field): boolean {
  return encodeDefault(field) !== null;
}

/** Returns the field's default in the binary encoding, or null if it has no valid default. */
export function encodeDefault({ type, default: value }: Field): Uint8Array | null {
  if (value === undefined) return null;
  const encoder = new Encoder(0);
  const mismatch = encoder.write(type, value, { ...topLevel, isDefault: true });
  return mismatch === null ? encoder.writer.finish() : null;
}

interface Mismatch {
  readonly path: string;
  readonly reason: string;
}

interface Context {
  readonly path: string;
  readonly depth: number;
  /** A default has no tagged unions, and gives logical types as their underlying bytes. */
  readonly isDefault: boolean;
}

const topLevel: Context = { path: "", depth: 0, isDefault: false };

/** Each method writes a value, and returns null or the reason why the value does not fit. */
class Encoder {
  readonly writer = new AvroWriter();
  /** Nested defaults, and trying the branches of nested unions, can take exponential time. */
  #stepsLeft: number;

  constructor(textLength: number) {
    this.#stepsLeft = 200_000 + 20 * textLength;
  }

  write(type: AvroType, value: Json, context: Context): Mismatch | null {
    if (--this.#stepsLeft < 0 || context.depth > nestingDepthMax) {
      throw new SchemaError("The value is too complex to encode with this Avro schema");
    }
    switch (type.kind) {
      case "union":
        return this.#union(type, value, context);
      case "record":
        return this.#record(type, value, context);
      case "array":
        if (!isArray(value)) return expected("an array", value, context);
        return this.#block(type.items, [...value.entries()], context);
      case "map":
        if (!isObject(value)) return expected("an object", value, context);
        return this.#block(type.values, [...value], context);
      case "enum": {
        const position = type.symbols.findIndex((symbol) => symbol === value);
        if (position < 0) return expected(`one of ${list(type.symbols)}`, value, context);
        this.writer.long(position);
        return null;
      }
      default:
        return this.#scalar(type, value, context);
    }
  }

  #scalar(type: PrimitiveType | FixedType, value: Json, context: Context): Mismatch | null {
    switch (type.kind) {
      case "null":
        return value === null ? null : expected("null", value, context);
      case "boolean":
        if (typeof value !== "boolean") return expected("a boolean", value, context);
        this.writer.boolean(value);
        return null;
      case "string":
        if (typeof value !== "string") return expected("a string", value, context);
        this.writer.string(value);
        return null;
      case "int":
      case "long":
        return this.#integer(type, value, context);
      case "float":
      case "double":
        return this.#float(type, value, context);
      case "bytes":
      case "fixed":
        return this.#bytes(type, value, context);
    }
  }

  #integer(type: PrimitiveType | FixedType, value: Json, context: Context): Mismatch | null {
    const time = timeTypeOf(type);
    const bits = type.kind === "int" ? 32 : 64;
    const integer =
      time !== null && typeof value === "string"
        ? time.parse(value)
        : parseScaled(numberText(value), { precision: 19, scale: 0 });
    if (integer === null || BigInt.asIntN(bits, integer) !== integer) {
      const alternative = time === null ? "" : ` or a string like "${time.example}"`;
      const isFine = time !== null && /:\d\d\.\d{4}/.test(numberText(value));
      const unit = isFine ? `, no finer than ${type.attributes.get("logicalType") as string}` : "";
      return expected(`a ${bits}-bit integer${alternative}${unit}`, value, context);
    }
    this.writer.long(integer);
    return null;
  }

  #float({ kind }: AvroType, value: Json, context: Context): Mismatch | null {
    const text = numberText(value);
    if (!(value instanceof JsonNumber) && !["NaN", "Infinity", "-Infinity"].includes(text)) {
      return expected("a number", value, context);
    }
    const rounded = kind === "float" ? Math.fround(Number(text)) : Number(text);
    if (value instanceof JsonNumber && !Number.isFinite(rounded) && !context.isDefault) {
      return expected(`a number in the range of a ${kind}`, value, context);
    }
    if (kind === "float") this.writer.float(Number(text));
    else this.writer.double(Number(text));
    return null;
  }

  #bytes(type: AvroType, value: Json, context: Context): Mismatch | null {
    const size = type.kind === "fixed" ? type.size : undefined;
    const { bytes, description } = context.isDefault ? rawBytes(value) : logicalBytes(type, value);
    if (bytes === null) return expected(description, value, context);
    if (size === undefined) this.writer.bytes(bytes);
    else if (bytes.length === size) this.writer.fixed(bytes);
    else return { path: context.path, reason: `expected ${size} bytes, but got ${bytes.length}` };
    return null;
  }

  /** Writes the items of an array, whose keys are numbers, or the entries of a map. */
  #block(type: AvroType, entries: [number | string, Json][], context: Context): Mismatch | null {
    if (entries.length > 0) this.writer.long(entries.length);
    for (const [key, value] of entries) {
      if (typeof key === "string") this.writer.string(key);
      const step = typeof key === "string" ? key : `[${key}]`;
      const mismatch = this.write(type, value, descend(context, step));
      if (mismatch !== null) return mismatch;
    }
    this.writer.long(0);
    return null;
  }

  #record({ fields }: RecordType, value: Json, context: Context): Mismatch | null {
    if (!isObject(value)) return expected("an object", value, context);
    for (const key of value.keys()) {
      if (fields.has(key) || context.isDefault) continue;
      return { path: joinPath(context.path, key), reason: "the schema has no such field" };
    }
    for (const field of fields.values()) {
      const inner = descend(context, field.name);
      const given = value.get(field.name);
      const mismatch =
        given === undefined ? this.#default(field, inner) : this.write(field.type, given, inner);
      if (mismatch !== null) return mismatch;
    }
    return null;
  }

  #default({ type, default: value }: Field, context: Context): Mismatch | null {
    if (value !== undefined && this.write(type, value, { ...context, isDefault: true }) === null) {
      return null;
    }
    return { path: context.path, reason: "the field is missing, and has no valid default" };
  }

  /** Tries the branch that a tag names, and then each branch that could hold the plain value. */
  #union(union: UnionType, value: Json, context: Context): Mismatch | null {
    const { byName, byKind } = indexUnion(union);
    const plain = byKind.get(kindOfValue(value));
    const attempts = [...(plain ?? union.branches.keys())].map((position) => ({ position, value }));
    if (value instanceof JsonNumber && attempts.length > 1 && !context.isDefault) {
      const loss = (position: number) => Number(rounds(union.branches[position], value));
      attempts.sort((a, b) => loss(a.position) - loss(b.position));
    }
    const [entry] = isObject(value) && value.size === 1 && !context.isDefault ? value : [];
    const tagged = entry && byName.get(entry[0]);
    if (entry && tagged !== undefined) attempts.unshift({ position: tagged, value: entry[1] });
    const start = this.writer.length;
    let first: Mismatch | null = null;
    for (const { position, value } of attempts) {
      this.writer.length = start;
      this.writer.long(position);
      const mismatch = this.write(
        union.branches[position] as AvroType,
        value,
        descend(context, ""),
      );
      if (mismatch === null) return null;
      first ??= mismatch;
    }
    if (tagged !== undefined || plain?.length === 1) return first;
    return expected(`one of the types ${list(union.branches.map(branchName))}`, value, context);
  }
}

/** Returns true if the number is an integer that would lose digits as this type. */
function rounds(type: AvroType | undefined, { text }: JsonNumber): boolean {
  if (type?.kind !== "float" && type?.kind !== "double") return false;
  const integer = parseScaled(text, { precision: 19, scale: 0 });
  const stored = type.kind === "float" ? Math.fround(Number(text)) : Number(text);
  return integer !== null && BigInt(stored) !== integer;
}

interface ParsedBytes {
  /** This is null if the value does not fit the description. */
  readonly bytes: Buffer | null;
  readonly description: string;
}

function logicalBytes(type: AvroType, value: Json): ParsedBytes {
  if (isUuid(type) && typeof value === "string" && value.length === 36) {
    const isValid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value);
    const bytes = isValid ? Buffer.from(value.replaceAll("-", ""), "hex") : null;
    return { bytes, description: "a UUID" };
  }
  const decimal = decimalTypeOf(type);
  if (decimal === null) return rawBytes(value);
  const unscaled = parseScaled(numberText(value), decimal);
  const size = type.kind === "fixed" ? type.size : undefined;
  return {
    bytes: unscaled === null ? null : twosComplement(unscaled, size),
    description: `a number of up to ${decimal.precision} digits, ${decimal.scale} after the point`,
  };
}

function rawBytes(value: Json): ParsedBytes {
  const isValid = typeof value === "string" && !/[\u0100-\uffff]/.test(value);
  return {
    bytes: isValid ? Buffer.from(value, "latin1") : null,
    description: "a string with one character up to U+00FF for each byte",
  };
}

/** Numbers may be given as strings, because many JSON libraries would round them otherwise. */
function numberText(value: Json): string {
  if (value instanceof JsonNumber) return value.text;
  return typeof value === "string" ? value : "";
}

function descend(context: Context, step: string): Context {
  return { ...context, path: joinPath(context.path, step), depth: context.depth + 1 };
}

function expected(description: string, value: Json, { path }: Context): Mismatch {
  return { path, reason: `expected ${description}, but got ${describeValue(value)}` };
}

function describeValue(value: Json): string {
  if (isArray(value) || isObject(value)) return `an ${kindOfValue(value)}`;
  if (value instanceof JsonNumber) return bounded(value.text);
  return typeof value === "string" ? quoted(value) : `${value}`;
}

function list(names: readonly string[]): string {
  return bounded(names.slice(0, 100).join(", "));
}
