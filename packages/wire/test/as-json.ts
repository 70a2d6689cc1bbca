import { layoutOf } from "../src/layout.ts";
import type { Fields, FieldType } from "../src/schema.ts";
import type { Value } from "./other-clients.ts";

/**
 * Converts a message to Kafka's JSON form: only the fields of that version, with bytes in base64.
 */
export function toJson(message: Value, fields: Fields, version: number): Value {
  const bytes = (value: unknown) => Buffer.from(value as Uint8Array).toString("base64");
  return mapped(message, { fields, version, bytes });
}

export function fromJson(message: Value, fields: Fields, version: number): Value {
  const bytes = (value: unknown) => new Uint8Array(Buffer.from(value as string, "base64"));
  return mapped(message, { fields, version, bytes });
}

interface Mapping {
  readonly fields: Fields;
  readonly version: number;
  readonly bytes: (value: unknown) => unknown;
}

function mapped(message: Value, mapping: Mapping): Value {
  const { plain, tagged } = layoutOf(mapping.fields, { ...mapping, isFlexible: true });
  const entries = [...plain, ...tagged.values()].map(({ name, type }) => {
    return [name, mappedValue(message[name], type, mapping)];
  });
  return Object.fromEntries(entries);
}

function mappedValue(value: unknown, type: FieldType, mapping: Mapping): unknown {
  if (value === null) return null;
  if (type.kind === "struct") return mapped(value as Value, { ...mapping, fields: type.fields });
  if (type.kind === "bytes") return mapping.bytes(value);
  if (type.kind !== "array") return value;
  const entries = value as readonly unknown[];
  return entries.map((entry) => mappedValue(entry, type.entry, mapping));
}
