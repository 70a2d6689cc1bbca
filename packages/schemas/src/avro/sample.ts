import { nestingDepthMax, SchemaError, sampleValuesMax } from "../format.ts";
import { decimalTypeOf, timeTypeOf } from "./logical-types.ts";
import type { AvroType } from "./types.ts";

/** A few records that each contain the next one twice can require billions of values. */
const requiredValuesMax = 100_000;

/** Returns a JSON value of the type. Throws SchemaError if every value would be infinite. */
export function sampleAvro(root: AvroType, nowMs: number): unknown {
  let count = 0;
  // The result is undefined for a record within itself, so that its parent makes another choice.
  const sample = (type: AvroType, parents: readonly AvroType[]): unknown => {
    const isLarge = ++count > sampleValuesMax;
    if (count > requiredValuesMax || parents.length > nestingDepthMax) {
      throw new SchemaError(
        `A sample would have more than ${requiredValuesMax} values or ${nestingDepthMax} levels`,
      );
    }
    if (type.kind === "record") {
      if (parents.includes(type)) return undefined;
      const entries = Array.from(
        type.fields,
        ([name, field]) => [name, sample(field.type, [...parents, type])] as const,
      );
      return entries.some(([, value]) => value === undefined)
        ? undefined
        : Object.fromEntries(entries);
    }
    if (type.kind === "array") {
      const item = isLarge ? undefined : sample(type.items, parents);
      return item === undefined ? [] : [item];
    }
    if (type.kind === "map") return isLarge ? {} : { key: sample(type.values, parents) };
    if (type.kind !== "union") return sampleScalar(type, nowMs);
    const isNullable = type.branches.some(({ kind }) => kind === "null");
    for (const branch of isNullable && isLarge ? [] : type.branches) {
      const value = sample(branch, parents);
      if (value !== undefined && value !== null) return value;
    }
    return isNullable ? null : undefined;
  };
  const value = sample(root, []);
  if (value === undefined) throw new SchemaError("No finite value matches this Avro schema");
  return value;
}

function sampleScalar(type: Exclude<AvroType, { kind: "union" }>, nowMs: number): unknown {
  const time = timeTypeOf(type);
  if (time !== null) {
    const now = new Date(nowMs).toISOString();
    return time.example
      .replace(/^\d{4}-\d\d-\d\d/, now.slice(0, 10))
      .replace(/\d\d:\d\d:\d\d/, now.slice(11, 19));
  }
  if (decimalTypeOf(type) !== null) return 0;
  if (type.kind === "null") return null;
  if (type.kind === "boolean") return false;
  if (type.kind === "enum") return type.symbols[0];
  if (type.kind === "fixed") return "0".repeat(type.size);
  if (type.kind !== "string" && type.kind !== "bytes") return 1;
  const isUuid = type.attributes.get("logicalType") === "uuid";
  return isUuid ? "123e4567-e89b-42d3-a456-426614174000" : "text";
}
