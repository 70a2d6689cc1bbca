// Converts single values to the type of a column.
import { isUtf8 } from "node:buffer";
import {
  decimalSizeMax,
  formatDecimal,
  formatTimeOfDay,
} from "@sordini/schemas/avro/logical-types";
import { cutToMicros, noteProblem, type ReadNotes, type Shape } from "@sordini/schemas/typed";

/** Converts a value that is not null. It notes a problem if the result is not exact. */
export type Convert = (value: unknown, notes: ReadNotes) => unknown;

export interface Conversion {
  /** It is null if the value stays as it is. */
  readonly convert: Convert | null;
  /** Whether the column's type is meant to hold every value of the field's type. */
  readonly isWidening: boolean;
}

type Decimal = Extract<Shape, { kind: "decimal" }>;

const misfit = "a value does not fit the type that its field has in a newer schema";

const widening = (convert: (value: never, notes: ReadNotes) => unknown): Conversion => ({
  convert: convert as Convert,
  isWidening: true,
});

/** The keys are the kinds of the field and of the column. */
const conversions: Readonly<Record<string, Conversion>> = {
  "time string": widening(formatTimeOfDay),
  "timestamp_ns timestamp": widening(cutToMicros),
  "local_timestamp_ns local_timestamp": widening(cutToMicros),
  "long double": widening((value: bigint, notes) => {
    if (BigInt(Number(value)) !== value) noteProblem(notes, misfit);
    return Number(value);
  }),
  "double long": {
    convert: (value) => (Number.isSafeInteger(value) ? BigInt(value as number) : null),
    isWidening: false,
  },
  "string bytes": widening((value: string) => Buffer.from(value)),
  "bytes string": widening((value: Buffer, notes) =>
    isUtf8(value) ? value.toString() : noteProblem(notes, misfit),
  ),
  "boolean json": widening(String),
  "long json": widening(String),
  "double json": widening((value: number) => (Number.isFinite(value) ? `${value}` : `"${value}"`)),
  "string json": widening((value: string) => JSON.stringify(value)),
};

/** Returns the type that every engine reads in place of this one. */
export function portableShapeOf(shape: Shape): Shape {
  if ("item" in shape) return { kind: shape.kind, item: portableShapeOf(shape.item) };
  // Spark refuses a file with a time of day or with nanoseconds.
  if (shape.kind === "time" || isVariableDecimal(shape)) return { kind: "string" };
  if (shape.kind === "timestamp_ns") return { kind: "timestamp" };
  return shape.kind === "local_timestamp_ns" ? { kind: "local_timestamp" } : shape;
}

/** Returns null if the column cannot hold the field. It ignores the fields of records. */
export function conversionOf(field: Shape, column: Shape): Conversion | null {
  if ("item" in field && "item" in column) {
    return field.kind === column.kind ? conversionOf(field.item, column.item) : null;
  }
  if (field.kind === "decimal" && column.kind === "decimal") return rescaling(field, column);
  if (field.kind === column.kind) return { convert: null, isWidening: true };
  if (column.kind === "string" && isVariableDecimal(field)) return widening(formatVariableDecimal);
  return conversions[`${field.kind} ${column.kind}`] ?? null;
}

function rescaling(from: Decimal, to: Decimal): Conversion {
  const isWidening = to.scale >= from.scale;
  if (to.scale === from.scale && to.precision >= from.precision) {
    return { convert: null, isWidening };
  }
  const [divisor, factor] = [10n ** BigInt(from.scale), 10n ** BigInt(to.scale)];
  const limit = 10n ** BigInt(to.precision);
  const convert: Convert = (value, notes) => {
    const product = (value as bigint) * factor;
    const scaled = product / divisor;
    const fits = product % divisor === 0n && -limit < scaled && scaled < limit;
    return fits ? scaled : noteProblem(notes, misfit);
  };
  return { convert, isWidening };
}

/** Debezium gives this type to a NUMERIC column that declares no scale. */
function isVariableDecimal(shape: Shape): boolean {
  if (shape.kind !== "record" || !/(^|\.)VariableScaleDecimal$/.test(shape.name ?? ""))
    return false;
  return (
    shape.fields.map(([name, { kind }]) => `${name} ${kind}`).join() === "scale long,value bytes"
  );
}

function formatVariableDecimal(
  [exponent, bytes]: [bigint | null, Buffer | null],
  notes: ReadNotes,
): string | null {
  if (bytes === null) return null;
  const scale = Number(exponent);
  if (Math.max(Math.abs(scale), bytes.length) > decimalSizeMax) {
    return noteProblem(notes, "a decimal has too many digits");
  }
  const text = formatDecimal(bytes, { scale: Math.max(scale, 0) });
  return scale >= 0 || text === "0" ? text : text + "0".repeat(-scale);
}
