import * as fc from "fast-check";
import { defaultsOf } from "../src/layout.ts";
import type { Field, Fields, FieldType } from "../src/schema.ts";

type Value = Readonly<Record<string, unknown>>;

/**
 * Generates messages as the decoder returns them: fields that `version` lacks have their defaults.
 */
export function messageOf(fields: Fields, version: number): fc.Arbitrary<Value> {
  const defaults = defaultsOf(fields);
  const arbitraries = Object.entries(fields).map(([name, field]) => [
    name,
    isIn(field, version) ? fieldOf(field, version) : fc.constant(defaults[name]),
  ]);
  return fc.record(Object.fromEntries(arbitraries) as Record<string, fc.Arbitrary<unknown>>);
}

function isIn({ options: { since = 0, until = 99 } }: Field, version: number): boolean {
  return version >= since && version <= until;
}

function fieldOf({ type, options }: Field, version: number): fc.Arbitrary<unknown> {
  const { nullable = 99 } = options;
  const value = valueOf(type, version);
  return nullable === true || version >= nullable ? fc.option(value, { nil: null }) : value;
}

const text = fc.oneof(fc.string({ maxLength: 20 }), fc.string({ unit: "binary", maxLength: 140 }));

function valueOf(type: FieldType, version: number): fc.Arbitrary<unknown> {
  switch (type.kind) {
    case "bool":
      return fc.boolean();
    case "int8":
      return fc.integer({ min: -0x80, max: 0x7f });
    case "int16":
      return fc.integer({ min: -0x8000, max: 0x7fff });
    case "uint16":
      return fc.integer({ min: 0, max: 0xffff });
    case "int32":
      return fc.integer();
    case "int64":
      return fc.maxSafeInteger();
    case "float64":
      return fc.integer().map((eighths) => eighths / 8);
    case "uuid":
      return fc
        .uint8Array({ minLength: 16, maxLength: 16 })
        .map((bytes) => Buffer.from(bytes).toString("base64url"));
    case "string":
      return text;
    case "bytes":
      return fc.uint8Array({ maxLength: 300 });
    case "array":
      return fc.array(valueOf(type.entry, version), { maxLength: 3 });
    case "struct":
      return messageOf(type.fields, version);
  }
}
