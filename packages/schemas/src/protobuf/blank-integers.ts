import { type DescMessage, type Registry, ScalarType } from "@bufbuild/protobuf";

const longTypes = new Set<ScalarType | undefined>([
  ScalarType.INT64,
  ScalarType.UINT64,
  ScalarType.SINT64,
  ScalarType.FIXED64,
  ScalarType.SFIXED64,
]);
const longWrappers = new Set(["google.protobuf.Int64Value", "google.protobuf.UInt64Value"]);

/**
 * Throws if the JSON of a message has blank text for one of its own 64-bit integers. protobuf-es
 * passes such text to `BigInt`, which returns 0.
 */
export function refuseBlankIntegers(type: DescMessage, json: unknown, registry: Registry): void {
  if (isBlank(json) && longWrappers.has(type.typeName)) throw blankError(`a ${type.typeName}`);
  if (typeof json !== "object" || json === null) return;
  for (const name in json) {
    const content = (json as Record<string, unknown>)[name];
    const hasItems = typeof content === "object" && content !== null;
    if (!hasItems && !isBlank(content)) continue;
    const field = name.startsWith("[")
      ? registry.getExtension(name.slice(1, -1))
      : type.fields.find((each) => each.jsonName === name || each.name === name);
    if (field === undefined) continue;
    const hasBlankValue =
      longTypes.has(field.scalar) && (!hasItems || Object.values(content).some(isBlank));
    const hasBlankKey =
      hasItems &&
      field.fieldKind === "map" &&
      longTypes.has(field.mapKey) &&
      Object.keys(content).some(isBlank);
    if (hasBlankValue || hasBlankKey) throw blankError(`the field "${name}"`);
  }
}

function isBlank(json: unknown): boolean {
  return typeof json === "string" && json.trim() === "";
}

function blankError(target: string): Error {
  return new Error(`${target} takes a 64-bit integer, but got blank text`);
}
