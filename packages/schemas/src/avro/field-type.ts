import type { FieldKind, FieldType } from "../format.ts";
import { decimalTypeOf, timeTypeOf } from "./logical-types.ts";
import type { AvroType } from "./types.ts";

/** Describes a type, and the fields of a record without their own fields. */
export function avroFieldType(type: AvroType): FieldType {
  const record = branchesOf(type).find((branch) => branch.kind === "record");
  if (record === undefined) return flatType(type);
  const fields = [...record.fields].map(([name, field]) => [name, flatType(field.type)] as const);
  return { ...flatType(type), fields: new Map(fields) };
}

function branchesOf(type: AvroType): readonly AvroType[] {
  return type.kind === "union" ? type.branches : [type];
}

function flatType(type: AvroType): FieldType {
  const branches = branchesOf(type);
  const kinds = branches.filter(({ kind }) => kind !== "null").map(kindOf);
  return { kinds, isNullable: kinds.length < branches.length };
}

function kindOf(type: AvroType): FieldKind {
  if (type.kind !== "union" && timeTypeOf(type) !== null) {
    const name = type.attributes.get("logicalType") as string;
    if (name.startsWith("local-")) return "local timestamp";
    if (name.startsWith("timestamp")) return "timestamp";
    return name === "date" ? "date" : "symbol";
  }
  if (decimalTypeOf(type) !== null || ["int", "long", "float", "double"].includes(type.kind))
    return "number";
  if (type.kind === "boolean") return "boolean";
  if (type.kind === "string" || type.kind === "bytes") return "text";
  return type.kind === "enum" || type.kind === "fixed" ? "symbol" : "json";
}
