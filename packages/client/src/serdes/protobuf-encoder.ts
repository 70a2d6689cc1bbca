// Checks a value and writes it in one pass, with the bytes that protobuf-es's `toBinary` gives.
// That function takes every object with a `$typeName` for complete, and would write a missing
// string as "undefined". But such an object may have been modified, or stored with an older schema.
import { type DescField, type DescMessage, type Message, ScalarType } from "@bufbuild/protobuf";
import { WireType } from "@bufbuild/protobuf/wire";
import { FeatureSet_FieldPresence as Presence } from "@bufbuild/protobuf/wkt";
import { isStackOverflow, tooDeepError, valueDepthMax } from "@sordini/schemas/format";
import { isRecord } from "./json-text.ts";
import {
  checkedStruct,
  checkType,
  holdsJson,
  isUnwrapped,
  mapKeyOf,
  mismatch,
  oneofCheck,
  type Properties,
  refuseMisspelled,
  scalarMismatch,
} from "./protobuf-checks.ts";
import { type FieldWriter, fieldsWriter } from "./protobuf-functions.ts";
import { wireTypeOf, writeScalar, zeroTestOf } from "./protobuf-scalars.ts";
import { Writer } from "./protobuf-writer.ts";

/**
 * Returns a function that encodes a value after `prefix`, including its unknown fields. It throws
 * if a field, at any depth, would not be read back as it is.
 */
export function messageEncoder(
  message: DescMessage,
  prefix: Uint8Array,
): (value: unknown) => Uint8Array {
  const write = messageWriter(message);
  return (value) => {
    // A getter of the value may encode too, so the writer is not idle until the end.
    const writer = idleWriter ?? new Writer();
    idleWriter = null;
    writer.raw(prefix);
    write(writer, value);
    const bytes = writer.finish();
    if (bytes.length <= idleBytesMax) idleWriter = writer;
    return bytes;
  };
}

/** The writer of the last successful call. Growing a new one costs more than encoding does. */
let idleWriter: Writer | null = null;
const idleBytesMax = 1 << 20;

type Write = (writer: Writer, item: unknown) => void;

const writersByMessage = new WeakMap<DescMessage, (writer: Writer, value: Properties) => boolean>();

/** Writes a message's fields, without a tag or a length. `holder` is the field that has it. */
function messageWriter(message: DescMessage, holder?: DescField): Write {
  const { typeName } = message;
  // The function is built on first use, because the message may contain itself.
  let writeFields: ((writer: Writer, value: Properties) => boolean) | undefined;
  return (writer, value) => {
    checkType(typeName, value, holder);
    if (++writer.depth > valueDepthMax) throw tooDeepError();
    writeFields ??= writersByMessage.getOrInsertComputed(message, ({ fields }) =>
      fieldsWriter(
        fields.toSorted((a, b) => a.number - b.number),
        fieldWriter,
      ),
    );
    if (!writeFields(writer, value)) refuseMisspelled(message, value);
    if (value.$unknown !== undefined) writeUnknown(writer, message, value);
    writer.depth--;
  };
}

function writeUnknown(writer: Writer, message: DescMessage, value: Properties): void {
  if (value.$typeName === undefined) return;
  for (const { no, wireType, data } of (value as Partial<Message>).$unknown ?? []) {
    if (isReplaced(message, no, value)) continue;
    writer.tag(no, wireType);
    writer.raw(data);
  }
}

/**
 * A stored message may hold a field as unknown that the schema has gained since. Unknown fields are
 * written last, so its old content would win over the value that the application has set.
 */
function isReplaced({ fields }: DescMessage, number: number, value: Properties): boolean {
  const field = fields.find((each) => each.number === number);
  if (field === undefined) return false;
  // A list of a closed enum keeps the numbers that the enum lacks among the unknown fields.
  if (field.fieldKind !== "enum" && field.enum?.open === false) return false;
  const content = value[(field.oneof ?? field).localName];
  if (content === undefined || content === null) return false;
  if (field.oneof !== undefined) return (content as Properties).case !== undefined;
  return field.presence === Presence.IMPLICIT || !isInherited(value, field.localName);
}

/** A decoded proto2 message inherits the defaults of its unset fields, which must stay unset. */
function isInherited(value: Properties, name: string): boolean {
  return "$typeName" in value && !Object.hasOwn(value, name);
}

function fieldWriter(field: DescField): FieldWriter<Writer> {
  const write = writerOfKind(field);
  const common: unknown = Reflect.get(Object.prototype, (field.oneof ?? field).localName);
  if (common === undefined) return write;
  // Every object inherits a method such as `hasOwnProperty`, which does not set that field.
  return (writer, content, value) => write(writer, content === common ? undefined : content, value);
}

function writerOfKind(field: DescField): FieldWriter<Writer> {
  if (field.fieldKind === "list") return listWriter(field);
  if (field.fieldKind === "map") return mapWriter(field);
  const { localName, oneof, presence } = field;
  const write = itemWriter(field, field.number);
  if (oneof !== undefined) {
    const check = oneof.fields[0] === field ? oneofCheck(oneof) : undefined;
    return (writer, content) => {
      if (content === undefined || content === null) return;
      check?.(content);
      if ((content as Properties).case === localName) write(writer, (content as Properties).value);
    };
  }
  if (presence === Presence.IMPLICIT && field.message === undefined) {
    const isZero = zeroTestOf(field.scalar ?? ScalarType.INT32);
    return (writer, content) => {
      if (content !== undefined && content !== null && !isZero(content)) write(writer, content);
    };
  }
  return (writer, content, value) => {
    if (content !== undefined && content !== null && !isInherited(value, localName)) {
      write(writer, content);
    } else if (presence === Presence.LEGACY_REQUIRED) {
      refuseMisspelled(field.parent, value);
      throw new Error(`cannot encode ${field.toString()} to binary: required field not set`);
    }
  };
}

function listWriter(field: DescField & { fieldKind: "list" }): FieldWriter<Writer> {
  const { number, packed } = field;
  const type = field.scalar ?? ScalarType.INT32;
  const isPacked = packed && field.message === undefined;
  const write = isPacked ? scalarWriter(field, type) : itemWriter(field, number);
  return (writer, items) => {
    if (items === undefined || items === null) return;
    if (!Array.isArray(items)) throw mismatch(field, "an array", items);
    if (items.length === 0) return;
    const start = isPacked ? writer.begin(number) : 0;
    for (let at = 0; at < items.length; at++) write(writer, items[at]);
    if (isPacked) writer.end(start);
  };
}

function mapWriter(field: DescField & { fieldKind: "map" }): FieldWriter<Writer> {
  const writeKey = scalarWriter(field, field.mapKey, 1);
  const writeValue = itemWriter(field, 2);
  return (writer, entries) => {
    if (entries === undefined || entries === null) return;
    if (!isRecord(entries)) throw mismatch(field, "a plain object", entries);
    const keys = Object.keys(entries);
    for (let at = 0; at < keys.length; at++) {
      const key = keys[at] as string;
      const start = writer.begin(field.number);
      writeKey(writer, mapKeyOf(field, key));
      writeValue(writer, entries[key]);
      writer.end(start);
    }
  };
}

/** Writes one scalar or message of a field, with a tag that has this number. */
function itemWriter(field: DescField, number: number): Write {
  const { message } = field;
  if (message === undefined) return scalarWriter(field, field.scalar ?? ScalarType.INT32, number);
  const write = contentWriter(field, message);
  if (field.fieldKind !== "map" && field.delimitedEncoding) {
    return (writer, item) => {
      writer.tag(number, WireType.StartGroup);
      write(writer, item);
      writer.tag(number, WireType.EndGroup);
    };
  }
  return (writer, item) => {
    const start = writer.begin(number);
    write(writer, item);
    writer.end(start);
  };
}

function contentWriter(field: DescField, message: DescMessage): Write {
  if (holdsJson(field)) {
    return (writer, item) => writeStruct(writer, checkedStruct(field, item, writer.depth));
  }
  if (!isUnwrapped(field)) return messageWriter(message, field);
  const type = message.fields[0]?.scalar as ScalarType;
  const [write, isZero] = [scalarWriter(field, type, 1), zeroTestOf(type)];
  return (writer, value) => {
    if (writer.depth >= valueDepthMax) throw tooDeepError();
    if (!isZero(value)) write(writer, value);
  };
}

/** Without a number, it writes no tag, as in a packed list. */
function scalarWriter(field: DescField, type: ScalarType, number?: number): Write {
  const tag = number === undefined ? 0 : (number << 3) | wireTypeOf(type);
  return (writer, value) => {
    if (tag !== 0) writer.uint32(tag);
    try {
      if (writeScalar(writer, type, value)) return;
    } catch (error) {
      throw explainRange(field, error);
    }
    throw scalarMismatch(field, type, value);
  };
}

function explainRange(field: DescField, cause: unknown): unknown {
  if (isStackOverflow(cause)) return cause;
  const name = isUnwrapped(field) ? `field ${field.message?.typeName}.value` : field.toString();
  return new Error(`cannot encode ${name} to binary: ${(cause as Error).message}`);
}

/** The field numbers here and in `writeJson` are those of google/protobuf/struct.proto. */
function writeStruct(writer: Writer, object: Properties): void {
  for (const key of Object.keys(object)) {
    const entry = writer.begin(1);
    writer.tag(1, WireType.LengthDelimited);
    writer.string(key);
    writeJson(writer, 2, object[key]);
    writer.end(entry);
  }
}

/** Writes a google.protobuf.Value as the field with this number. For undefined, it has no kind. */
function writeJson(writer: Writer, number: number, value: unknown): void {
  const start = writer.begin(number);
  if (typeof value === "object" && value !== null) {
    const inner = writer.begin(Array.isArray(value) ? 6 : 5);
    if (Array.isArray(value)) for (const item of value) writeJson(writer, 1, item);
    else writeStruct(writer, value as Properties);
    writer.end(inner);
  } else if (value !== undefined) {
    const [kind, type] = jsonKinds[typeof value as keyof typeof jsonKinds];
    writer.tag(kind, wireTypeOf(type));
    writeScalar(writer, type, value ?? 0);
  }
  writer.end(start);
}

/** The field of a Value for each primitive. The type of null is "object". */
const jsonKinds = {
  object: [1, ScalarType.INT32],
  number: [2, ScalarType.DOUBLE],
  string: [3, ScalarType.STRING],
  boolean: [4, ScalarType.BOOL],
} as const;
