// Reads the messages that protobuf-es's `fromBinary` gives, except that invalid UTF-8 throws in
// proto2 too.
import {
  type DescField,
  type DescMessage,
  type Message,
  ScalarType,
  type UnknownField,
} from "@bufbuild/protobuf";
import { scalarZeroValue } from "@bufbuild/protobuf/reflect";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import type { Struct, Value } from "@bufbuild/protobuf/wkt";
import { asciiText } from "@sordini/schemas/protobuf";
import { SchemaError, valueDepthMax } from "@sordini/schemas/format";
import { holdsJson, isUnwrapped, type Properties } from "./protobuf-checks.ts";
import {
  type Draft,
  type FieldReader,
  fieldsReader,
  messageCreator,
} from "./protobuf-functions.ts";
import { isLongType, scalarReaders, wireTypeOf } from "./protobuf-scalars.ts";

/** Returns a function that decodes the message which begins at `start` and fills the payload. */
export function messageDecoder(
  message: DescMessage,
): (payload: Uint8Array, start: number) => Message {
  const read = messageReader(message);
  const { typeName } = message;
  return (payload, start) => {
    const reader = new Reader(payload, typeName);
    reader.pos = start;
    return read(reader, undefined, payload.length);
  };
}

class Reader extends BinaryReader {
  readonly #bytes: Uint8Array;
  /** The type of the outermost message. */
  readonly typeName: string;
  /** The number of messages that are being read. */
  depth = 0;
  /** The wire type of the last tag that `fieldNumber` has read. */
  wireType = WireType.Varint;

  constructor(bytes: Uint8Array, typeName: string) {
    super(bytes);
    this.#bytes = bytes;
    this.typeName = typeName;
  }

  /** Reads a tag like `tag`, which allocates an array. Most tags are one valid byte. */
  fieldNumber(): number {
    const byte = this.#bytes[this.pos] ?? 0;
    if (byte >= 8 && byte < 0x80 && (byte & 7) <= 5) {
      this.pos++;
      this.wireType = byte & 7;
      return byte >>> 3;
    }
    const tag = this.tag();
    this.wireType = tag[1];
    return tag[0];
  }

  override string(isStrict?: boolean): string {
    const start = this.pos + 1;
    const length = this.#bytes[this.pos] ?? 0;
    const text = start + length <= this.len ? asciiText(this.#bytes, start, length) : null;
    if (text === null) return super.string(isStrict);
    this.pos = start + length;
    return text;
  }

  /** Skips the field whose tag was read last. */
  unknownField(no: number): UnknownField {
    const { wireType } = this;
    return { no, wireType, data: this.skip(wireType, no, valueDepthMax - this.depth) };
  }
}

/** Reads one scalar or message. A message is merged into the `earlier` one, if there is one. */
type Read = (reader: Reader, earlier?: unknown) => unknown;

interface Functions {
  readonly create: () => Draft;
  readonly readField: (reader: Reader, message: Draft, number: number) => boolean;
}

const functionsByMessage = new WeakMap<DescMessage, Functions>();

function functionsOf(message: DescMessage): Functions {
  return functionsByMessage.getOrInsertComputed(message, () => ({
    create: messageCreator(message),
    readField: fieldsReader(message.fields, fieldReader),
  }));
}

/** The function reads up to `end`, or to the end tag of the group that has the number `group`. */
function messageReader(
  type: DescMessage,
  group?: number,
): (reader: Reader, earlier: unknown, end: number) => Draft {
  // The functions are built on first use, because the message may contain itself.
  let functions: Functions | undefined;
  return (reader, earlier, end) => {
    if (++reader.depth > valueDepthMax) throw tooDeep(type);
    const { create, readField } = (functions ??= functionsOf(type));
    const message = typeof earlier === "object" ? (earlier as Draft) : create();
    let closed: number | undefined;
    while (reader.pos < end) {
      const number = reader.fieldNumber();
      if (group !== undefined && reader.wireType === WireType.EndGroup) {
        closed = number;
        break;
      }
      if (readField(reader, message, number)) continue;
      (message.$unknown ??= []).push(reader.unknownField(number));
    }
    if (closed !== group) throw new Error("invalid end group tag");
    reader.depth--;
    return message;
  };
}

function tooDeep(type: DescMessage): Error {
  const reason = `maximum recursion depth of ${valueDepthMax} reached`;
  return new Error(`cannot decode ${type.toString()} from binary: ${reason}`);
}

function fieldReader(field: DescField): FieldReader<Reader> {
  if (field.fieldKind === "list") return listReader(field);
  if (field.fieldKind === "map") return mapReader(field);
  const read = field.enum?.open === false ? closedEnumReader(field) : itemReader(field);
  if (field.oneof === undefined) return read;
  const { localName } = field;
  return (reader, content, message) => {
    const chosen = content as Properties;
    const value = read(reader, chosen.case === localName ? chosen.value : undefined, message);
    return value === undefined ? undefined : { case: localName, value };
  };
}

function closedEnumReader(field: DescField): FieldReader<Reader> {
  const numbers = new Set(field.enum?.values.map(({ number }) => number));
  return (reader, _content, message) => {
    const number = reader.int32();
    if (numbers.has(number)) return number;
    const data = new BinaryWriter().int32(number).finish();
    (message.$unknown ??= []).push({ no: field.number, wireType: reader.wireType, data });
    return undefined;
  };
}

function listReader(field: DescField): FieldReader<Reader> {
  const read = itemReader(field);
  const wireType = wireTypeOf(field.scalar ?? ScalarType.INT32);
  const canBePacked = field.message === undefined && wireType !== WireType.LengthDelimited;
  return (reader, content) => {
    const items = content as unknown[];
    if (canBePacked && reader.wireType === WireType.LengthDelimited) {
      const end = reader.uint32() + reader.pos;
      while (reader.pos < end) items.push(read(reader));
    } else {
      items.push(read(reader));
    }
  };
}

function mapReader(field: DescField & { fieldKind: "map" }): FieldReader<Reader> {
  const readKey = scalarReader(field, field.mapKey);
  const readValue = itemReader(field);
  const zeroKey = scalarZeroValue(field.mapKey, false);
  return (reader, entries) => {
    let key: unknown = zeroKey;
    let value: unknown;
    const end = reader.uint32() + reader.pos;
    while (reader.pos < end) {
      const number = reader.fieldNumber();
      if (number === 1) key = readKey(reader);
      else if (number === 2) value = readValue(reader, value);
      else reader.unknownField(number);
    }
    setOwn(entries as object, String(key), value ?? missingValueOf(field));
  };
}

function missingValueOf(field: DescField & { fieldKind: "map" }): unknown {
  if (field.mapKind === "scalar") return scalarZeroValue(field.scalar, false);
  if (field.mapKind === "enum") return field.enum.values[0]?.number;
  return holdsJson(field) ? {} : functionsOf(field.message).create();
}

function setOwn(object: object, key: string, value: unknown): void {
  if (key !== "__proto__") (object as Record<string, unknown>)[key] = value;
  else
    Object.defineProperty(object, key, {
      value,
      writable: true,
      enumerable: true,
      configurable: true,
    });
}

function itemReader(field: DescField): Read {
  const { message } = field;
  if (message === undefined) return scalarReader(field, field.scalar ?? ScalarType.INT32);
  const isGroup = field.fieldKind !== "map" && field.delimitedEncoding;
  const readUpTo = messageReader(message, isGroup ? field.number : undefined);
  const read: Read = (reader, earlier) =>
    readUpTo(reader, earlier, isGroup ? reader.len : reader.uint32() + reader.pos);
  if (holdsJson(field)) {
    return (reader, earlier) =>
      objectOf(read(reader) as Struct, typeof earlier === "object" ? (earlier as object) : {});
  }
  if (!isUnwrapped(field)) return read;
  return (reader, value) => {
    // A function is a method that every object inherits, such as `hasOwnProperty`.
    const isFirst = value === undefined || typeof value === "function";
    return (read(reader, isFirst ? undefined : { value }) as Properties).value;
  };
}

function scalarReader(field: DescField, type: ScalarType): Read {
  const read = scalarReaders[type];
  if (
    field.fieldKind !== "map" &&
    "longAsString" in field &&
    field.longAsString &&
    isLongType(type)
  ) {
    return (reader) => String(read(reader));
  }
  if (type !== ScalarType.STRING || field.utf8Validation) return read;
  return (reader) => {
    try {
      return read(reader);
    } catch (cause) {
      if (!(cause instanceof TypeError)) throw cause;
      const message = `A string in ${reader.typeName} is not UTF-8. Declare it as bytes.`;
      throw new SchemaError(message, { cause });
    }
  };
}

/** Adds the fields of a Struct to an object, as JSON values. */
function objectOf({ fields }: Struct, object: object): object {
  for (const key of Object.keys(fields)) setOwn(object, key, jsonOf(fields[key] as Value));
  return object;
}

function jsonOf({ kind }: Value): unknown {
  if (kind.case === "structValue") return objectOf(kind.value, {});
  if (kind.case === "listValue") return kind.value.values.map(jsonOf);
  return kind.case === "nullValue" ? null : (kind.value ?? null);
}
