import { type DescField, type DescMessage, ScalarType } from "@bufbuild/protobuf";
import { isWrapperDesc } from "@bufbuild/protobuf/wkt";
import type { FieldKind, FieldType } from "../format.ts";

/** Describes the fields of a message. In the JSON mapping, null leaves any field unset. */
export function messageFieldType(message: DescMessage): FieldType {
  const fields = message.fields.map(
    (field) => [field.name, { kinds: [kindOf(field)], isNullable: true }] as const,
  );
  return { kinds: ["json"], isNullable: false, fields: new Map(fields) };
}

function kindOf(field: DescField): FieldKind {
  if (field.fieldKind === "enum") return "symbol";
  if (field.fieldKind === "scalar") {
    if (field.scalar === ScalarType.BOOL) return "boolean";
    return field.scalar === ScalarType.STRING || field.scalar === ScalarType.BYTES
      ? "text"
      : "number";
  }
  if (field.fieldKind !== "message") return "json";
  const { message } = field;
  if (message.typeName === "google.protobuf.Timestamp") return "timestamp";
  if (message.typeName === "google.protobuf.Duration") return "symbol";
  return isWrapperDesc(message) ? kindOf(message.fields[0]) : "json";
}
