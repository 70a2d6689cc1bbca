// How each scalar type of Protobuf is checked, written and read.
import { protoInt64, ScalarType } from "@bufbuild/protobuf";
import { type BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { isLong } from "./protobuf-checks.ts";
import type { Writer } from "./protobuf-writer.ts";

const { DOUBLE, FLOAT, INT32, UINT32, SINT32, FIXED32, SFIXED32, STRING, BYTES, BOOL } = ScalarType;
const { INT64, UINT64, SINT64, FIXED64, SFIXED64 } = ScalarType;

export function wireTypeOf(type: ScalarType): WireType {
  if (type === STRING || type === BYTES) return WireType.LengthDelimited;
  if (type === DOUBLE || type === FIXED64 || type === SFIXED64) return WireType.Bit64;
  if (type === FLOAT || type === FIXED32 || type === SFIXED32) return WireType.Bit32;
  return WireType.Varint;
}

export function isLongType(type: ScalarType): boolean {
  return ScalarType[type].endsWith("64");
}

/** Returns a test for the value that a field without presence omits. */
export function zeroTestOf(type: ScalarType): (value: unknown) => boolean {
  if (isLongType(type)) return (value) => value === 0n || value === 0 || value === "0";
  if (type === STRING) return (value) => value === "";
  if (type === BYTES) return (value) => value instanceof Uint8Array && value.length === 0;
  if (type === BOOL) return (value) => value === false;
  if (type === DOUBLE || type === FLOAT) return (value) => Object.is(value, 0);
  return (value) => value === 0;
}

/** Returns false if the value has another type. Throws if it is outside the type's range. */
export function writeScalar(writer: Writer, type: ScalarType, value: unknown): boolean {
  switch (type) {
    case STRING:
      return typeof value === "string" && writer.string(value);
    case BOOL:
      if (typeof value !== "boolean") return false;
      writer.uint32(value ? 1 : 0);
      return true;
    case BYTES:
      if (!(value instanceof Uint8Array)) return false;
      writer.uint32(value.length);
      writer.raw(value);
      return true;
    case INT64:
    case UINT64:
    case SINT64:
    case FIXED64:
    case SFIXED64:
      if (!isLong(value)) return false;
      writeLong(writer, type, value);
      return true;
    default:
      if (typeof value !== "number") return false;
      writeNumber(writer, type, value);
      return true;
  }
}

function writeNumber(writer: Writer, type: ScalarType, value: number): void {
  if (type === DOUBLE) return writer.double(value);
  if (type === FLOAT) {
    const isTooLarge = Number.isFinite(value) && !Number.isFinite(Math.fround(value));
    if (isTooLarge) throw new Error(`invalid float32: ${value}`);
    return writer.float(value);
  }
  if (type === UINT32 || type === FIXED32) {
    if (value >>> 0 !== value) throw new Error(`invalid uint32: ${value}`);
  } else if ((value | 0) !== value) throw new Error(`invalid int32: ${value}`);
  if (type === FIXED32 || type === SFIXED32) writer.fixed32(value);
  else if (type === SINT32) writer.uint32((value << 1) ^ (value >> 31));
  else if (value < 0) writer.uint64({ lo: value, hi: -1 });
  else writer.uint32(value);
}

function writeLong(writer: Writer, type: ScalarType, value: bigint | number | string): void {
  const isUnsigned = type === UINT64 || type === FIXED64;
  const { lo, hi } = isUnsigned ? protoInt64.uEnc(value) : protoInt64.enc(value);
  if (type === FIXED64 || type === SFIXED64) {
    writer.fixed32(lo);
    writer.fixed32(hi);
  } else if (type === SINT64) {
    const sign = hi >> 31;
    writer.uint64({ lo: (lo << 1) ^ sign, hi: ((hi << 1) | (lo >>> 31)) ^ sign });
  } else {
    writer.uint64({ lo, hi });
  }
}

export const scalarReaders: Readonly<Record<ScalarType, (reader: BinaryReader) => unknown>> = {
  [STRING]: (reader) => reader.string(true),
  [BYTES]: (reader) => reader.bytes(),
  [BOOL]: (reader) => reader.bool(),
  [DOUBLE]: (reader) => reader.double(),
  [FLOAT]: (reader) => reader.float(),
  [INT32]: (reader) => reader.int32(),
  [UINT32]: (reader) => reader.uint32(),
  [SINT32]: (reader) => reader.sint32(),
  [FIXED32]: (reader) => reader.fixed32(),
  [SFIXED32]: (reader) => reader.sfixed32(),
  [INT64]: (reader) => reader.int64(),
  [UINT64]: (reader) => reader.uint64(),
  [SINT64]: (reader) => reader.sint64(),
  [FIXED64]: (reader) => reader.fixed64(),
  [SFIXED64]: (reader) => reader.sfixed64(),
};
