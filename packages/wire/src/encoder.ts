import {
  AssertionError,
  stringBytesMax,
  shortTextMax,
  utf8Encode,
  utf8EncodeInto,
  viewOf,
} from "@sordini/base";
import { defaultsOf, type Format, layoutOf, type ResolvedField } from "./layout.ts";
import { MessageWriter } from "./message-writer.ts";
import type { Fields, FieldType } from "./schema.ts";
import { specialized } from "./specialize.ts";
import { bytesOfUuid } from "./uuid.ts";

/** Appends one value. */
export type Encode = (writer: MessageWriter, value: unknown) => void;

type Struct = Readonly<Record<string, unknown>>;

/** The property of a struct whose bytes are written instead of its fields (`withEncoding`). */
export const encoding = Symbol("encoding");

/** The types for which the writer has a method of the same name. */
const integerKinds: ReadonlySet<FieldType["kind"]> = new Set(["int8", "int16", "int32", "int64"]);

/**
 * Compiles the encoder of a struct in one version. As in Kafka, fields that the version lacks are
 * silently omitted.
 */
export function structEncoder(fields: Fields, format: Format): Encode {
  const { plain, tagged } = layoutOf(fields, format);
  const encoders = plain.map((field) => fieldEncoder(field, format));
  const encodeTagged = format.isFlexible ? taggedEncoder(tagged, format) : () => {};
  const calls = plain.map(({ name, type: { kind } }, i) => {
    // V8 cannot inline the call of a field's encoder, and most fields are integers.
    const direct = integerKinds.has(kind)
      ? `typeof value === "number" ? writer.${kind}(value) :`
      : "";
    return `value = struct[${JSON.stringify(name)}]; ${direct} field${i}(writer, value);`;
  });
  const taggedValues = [...tagged.values()].map(({ name }) => `struct[${JSON.stringify(name)}]`);
  const compiled = specialized(
    `(writer, struct) => {
      if (struct[encoding] !== undefined) return writer.append(struct[encoding]);
      let value;
      ${calls.join("")}
      encodeTagged(writer, [${taggedValues.join()}]);
    }`,
    {
      encoding,
      encodeTagged,
      ...Object.fromEntries(encoders.map((each, i) => [`field${i}`, each])),
    },
  );
  if (compiled !== null) return compiled as Encode;
  return (writer, value) => {
    const struct = value as Struct & { readonly [encoding]?: Uint8Array };
    const encoded = struct[encoding];
    if (encoded !== undefined) return writer.append(encoded);
    for (const [i, { name }] of plain.entries()) encoders[i]?.(writer, struct[name]);
    encodeTagged(
      writer,
      Array.from(tagged.values(), ({ name }) => struct[name]),
    );
  };
}

/** The sizes in bytes of common tagged values. The SDK sends one in every Produce and Fetch. */
const fixedSizes: Partial<Record<FieldType["kind"], number>> = {
  bool: 1,
  int32: 4,
  int64: 8,
  uuid: 16,
};

/** Returns a function that writes the tagged fields, given their values in the order of tags. */
function taggedEncoder(tagged: ReadonlyMap<number, ResolvedField>, format: Format) {
  const encoders = [...tagged].map(([tag, field], index) => ({
    field,
    index,
    tag,
    size: fixedSizes[field.type.kind],
    encode: fieldEncoder(field, format),
  }));
  let content: MessageWriter | undefined;
  return (writer: MessageWriter, values: readonly unknown[]): void => {
    let count = 0;
    for (const { field, index } of encoders) if (!isDefault(values[index], field)) count += 1;
    writer.uvarint(count);
    if (count === 0) return;
    for (const { field, index, tag, size, encode } of encoders) {
      if (isDefault(values[index], field)) continue;
      writer.uvarint(tag);
      if (size !== undefined) {
        encode(writer.uvarint(size), values[index]);
        continue;
      }
      // The size prefix has a variable length, so the value is encoded separately first.
      content ??= new MessageWriter();
      content.reset();
      encode(content, values[index]);
      writer.uvarint(content.size);
      for (const piece of content.pieces()) writer.append(piece);
    }
  };
}

/** A tagged field that has its default value is omitted. */
function isDefault(value: unknown, field: Pick<ResolvedField, "type" | "default">): boolean {
  if (value === undefined || value === field.default) return true;
  if (value === null || field.default === null) return false;
  if (field.type.kind === "array") return (value as readonly unknown[]).length === 0;
  if (field.type.kind !== "struct") return false;
  const defaults = defaultsOf(field.type.fields);
  return Object.entries(field.type.fields).every(([name, { type }]) =>
    isDefault((value as Struct)[name], { type, default: defaults[name] }),
  );
}

function fieldEncoder(field: ResolvedField, format: Format): Encode {
  const { name, type, isNullable, default: defaultValue } = field;
  const encode = valueEncoder(type, format);
  const encodeNull = isNullable ? nullEncoder(type, format) : () => rejectNull(name, format);
  const isMarked = isNullable && type.kind === "struct";
  return (writer, given) => {
    const value = given === undefined ? defaultValue : given;
    if (value === null) {
      encodeNull(writer);
      return;
    }
    if (isMarked) writer.int8(1);
    encode(writer, value);
  };
}

function rejectNull(name: string, { version }: Format): never {
  throw new AssertionError(`${name} cannot be null in version ${version}`);
}

function nullEncoder({ kind }: FieldType, { isFlexible }: Format): (writer: MessageWriter) => void {
  if (kind === "struct") return (writer) => writer.int8(-1);
  if (isFlexible) return (writer) => writer.uvarint(0);
  return kind === "string" ? (writer) => writer.int16(-1) : (writer) => writer.int32(-1);
}

function valueEncoder(type: FieldType, format: Format): Encode {
  switch (type.kind) {
    case "bool":
      return (writer, value) => writer.int8(value === true ? 1 : 0);
    case "int8":
      return (writer, value) => writer.int8(value as number);
    case "int16":
    case "uint16":
      return (writer, value) => writer.int16(value as number);
    case "int32":
      return (writer, value) => writer.int32(value as number);
    case "int64":
      return (writer, value) => writer.int64(value as number);
    case "float64":
      return (writer, value) => viewOf(writer.reserve(8)).setFloat64(0, value as number);
    case "uuid":
      return (writer, value) => writer.raw(bytesOfUuid(value as string));
    case "string":
      return format.isFlexible ? compactString : string;
    case "bytes":
      return format.isFlexible ? compactBytes : bytes;
    case "array":
      return arrayEncoder(valueEncoder(type.entry, format), format);
    case "struct":
      return structEncoder(type.fields, format);
  }
}

/** Writes a string with an int16 length. */
export function string(writer: MessageWriter, value: unknown): void {
  const text = encodable(value as string);
  writeText(writer.int16(text.length), text);
}

function compactString(writer: MessageWriter, value: unknown): void {
  const text = encodable(value as string);
  writeText(writer.uvarint(text.length + 1), text);
}

const scratch = new Uint8Array(stringBytesMax);

/** Returns a short ASCII string itself, and otherwise bytes that are valid until the next call. */
function encodable(value: string): string | Uint8Array {
  if (value.length <= shortTextMax && isAscii(value)) return value;
  const { read, written } = utf8EncodeInto(value, scratch);
  if (read === value.length) return scratch.subarray(0, written);
  throw new AssertionError(`a string of ${utf8Encode(value).length} bytes is too long to encode`);
}

function isAscii(text: string): boolean {
  let allBits = 0;
  for (let i = 0; i < text.length; i++) allBits |= text.charCodeAt(i);
  return allBits < 0x80;
}

function writeText(writer: MessageWriter, text: string | Uint8Array): void {
  if (typeof text === "string") writer.ascii(text);
  else writer.raw(text);
}

function bytes(writer: MessageWriter, value: unknown): void {
  writer.int32((value as Uint8Array).length).append(value as Uint8Array);
}

function compactBytes(writer: MessageWriter, value: unknown): void {
  writer.uvarint((value as Uint8Array).length + 1).append(value as Uint8Array);
}

function arrayEncoder(encodeEntry: Encode, { isFlexible }: Format): Encode {
  return (writer, value) => {
    const entries = value as readonly unknown[];
    if (isFlexible) writer.uvarint(entries.length + 1);
    else writer.int32(entries.length);
    for (const entry of entries) {
      encodeEntry(writer, entry);
      if (writer.length > writer.bytesMax) {
        throw new AssertionError(`the message exceeds ${writer.bytesMax} bytes`);
      }
    }
  };
}
