import { create, type DescField, type DescMessage, ScalarType, toJson } from "@bufbuild/protobuf";
import { FeatureSet_FieldPresence } from "@bufbuild/protobuf/wkt";
import { sampleValuesMax } from "../format.ts";

/** Returns a message in Protobuf's JSON mapping, with the first field of each oneof. */
export function sampleMessage(root: DescMessage, nowMs: number): unknown {
  let count = 0;
  const ofMessage = (message: DescMessage, parents: readonly DescMessage[]): unknown => {
    const { typeName } = message;
    if (typeName === "google.protobuf.Timestamp") return new Date(nowMs).toISOString();
    if (typeName === "google.protobuf.Value") return "text";
    // The other well-known types also have JSON forms of their own.
    if (typeName.startsWith("google.protobuf.")) return toJson(message, create(message));
    if (parents.includes(message)) return undefined;
    const fields = message.fields.filter((field) => (field.oneof?.fields[0] ?? field) === field);
    return Object.fromEntries(
      fields.map((field) => [field.jsonName, ofField(field, [...parents, message])]),
    );
  };
  const ofField = (field: DescField, parents: readonly DescMessage[]): unknown => {
    const isRequired = field.presence === FeatureSet_FieldPresence.LEGACY_REQUIRED;
    if (++count > sampleValuesMax && !isRequired) return undefined;
    const value = field.message
      ? ofMessage(field.message, parents)
      : (field.enum?.values[0]?.name ?? ofScalar(field.scalar));
    if (field.fieldKind === "list") return value === undefined ? [] : [value];
    return field.fieldKind === "map" ? { [String(ofScalar(field.mapKey))]: value } : value;
  };
  return ofMessage(root, []);
}

function ofScalar(type: ScalarType | undefined): string | number | boolean {
  if (type === ScalarType.STRING) return "text";
  if (type === ScalarType.BYTES) return "";
  return type === ScalarType.BOOL ? false : 1;
}
