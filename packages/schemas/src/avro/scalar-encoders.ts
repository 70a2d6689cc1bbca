// Checks and writes the JavaScript values of the Avro types that contain no other values.
import { types } from "node:util";
import type { AvroWriter } from "./binary.ts";
import {
  type DecimalType,
  dateUnitMsOf,
  decimalTypeOf,
  formatDecimal,
  parseScaled,
  twosComplement,
} from "./logical-types.ts";
import type { EnumType, FixedType, PrimitiveType } from "./types.ts";

/** Ranks how much a type would change a value, so that a union can choose a branch. 0 is best. */
export type Change = 0 | 1 | 2;

export interface ScalarEncoder<Accepted = unknown> {
  /** Returns what `write` needs, or undefined if the value does not fit. */
  accept(this: void, value: unknown): Accepted | undefined;
  write(this: void, accepted: Accepted, writer: AvroWriter): void;
  /** Without this method, the type changes no value. */
  changeOf?(this: void, value: unknown, accepted: Accepted): Change;
}

export function scalarEncoder(type: PrimitiveType | EnumType | FixedType): ScalarEncoder {
  if (type.kind === "enum") return enumEncoder(type);
  const unitMs = dateUnitMsOf(type);
  if (unitMs !== null) return dateEncoder(unitMs);
  if (type.kind !== "bytes" && type.kind !== "fixed") return primitiveEncoders[type.kind];
  const size = type.kind === "fixed" ? type.size : undefined;
  const decimal = decimalTypeOf(type);
  return decimal === null ? bytesEncoder(size) : decimalEncoder(decimal, size);
}

const writeLong = (value: bigint | number, writer: AvroWriter) => writer.long(value);

const primitiveEncoders: Record<Exclude<PrimitiveType["kind"], "bytes">, ScalarEncoder> = {
  null: {
    accept: (value) => (value === null ? null : undefined),
    write() {},
  },
  boolean: {
    accept: (value) => (typeof value === "boolean" ? value : undefined),
    write: (value: boolean, writer) => writer.boolean(value),
  },
  int: {
    accept: (value) => (typeof value === "number" && (value | 0) === value ? value : undefined),
    write: writeLong,
  },
  long: {
    accept(value) {
      if (typeof value !== "bigint") return Number.isSafeInteger(value) ? value : undefined;
      return BigInt.asIntN(64, value) === value ? value : undefined;
    },
    write: writeLong,
    changeOf: (value) => (typeof value === "number" ? 1 : 0),
  },
  float: {
    accept(value) {
      if (typeof value !== "number") return undefined;
      // A float may round a number, but not to infinity.
      return Number.isFinite(Math.fround(value)) === Number.isFinite(value) ? value : undefined;
    },
    write: (value: number, writer) => writer.float(value),
    changeOf: (value: number) => (Math.fround(value) === value ? 0 : 2),
  },
  double: {
    accept: (value) => (typeof value === "number" ? value : undefined),
    write: (value: number, writer) => writer.double(value),
  },
  string: {
    accept: (value) => (typeof value === "string" && value.isWellFormed() ? value : undefined),
    write: (value: string, writer) => writer.string(value),
  },
};

function enumEncoder({ symbols }: EnumType): ScalarEncoder<number> {
  const positions = new Map<unknown, number>(symbols.map((symbol, position) => [symbol, position]));
  return { accept: (value) => positions.get(value), write: writeLong };
}

/** A Date holds this many milliseconds before and after 1970. */
const dateMsMax = 8.64e15;

/** Accepts a Date or a count of days or milliseconds, if it is read as exactly that time. */
function dateEncoder(unitMs: number): ScalarEncoder<number> {
  return {
    accept(value) {
      const isCount = typeof value === "number" || typeof value === "bigint";
      if (!isCount && !types.isDate(value)) return undefined;
      const units = isCount ? Number(value) : Number(value) / unitMs;
      return Number.isInteger(units) && Math.abs(units * unitMs) <= dateMsMax ? units : undefined;
    },
    write: writeLong,
    changeOf: (value) => (types.isDate(value) ? 0 : 2),
  };
}

/** `size` is that of a fixed type. Other bytes are written with their length. */
function bytesEncoder(size: number | undefined): ScalarEncoder<Uint8Array> {
  return {
    accept(value) {
      if (!(value instanceof Uint8Array)) return undefined;
      return size === undefined || value.length === size ? value : undefined;
    },
    write: (bytes, writer) => (size === undefined ? writer.bytes(bytes) : writer.fixed(bytes)),
  };
}

/** A decimal takes a string or its bytes. It takes no number, which may already be rounded. */
function decimalEncoder(decimal: DecimalType, size: number | undefined): ScalarEncoder<Uint8Array> {
  const { accept, write } = bytesEncoder(size);
  return {
    accept(value) {
      if (typeof value !== "string") return accept(value);
      const unscaled = parseScaled(value, decimal);
      return unscaled === null ? undefined : accept(twosComplement(unscaled, size));
    },
    write,
    changeOf: (value, bytes) => (formatDecimal(Buffer.from(bytes), decimal) === value ? 0 : 1),
  };
}
