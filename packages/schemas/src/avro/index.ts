// Avro, without a library and without generated code.
import { parseJson, stringifyJson } from "../exact-json.ts";
import { SchemaError, type SchemaFormat } from "../format.ts";
import { fieldTypeOf } from "../typed.ts";
import { compareAvro } from "./compare.ts";
import { avroToJson } from "./decode.ts";
import { avroFromJson } from "./encode.ts";
import { normalizeAvro } from "./normalize.ts";
import { parseAvro } from "./parse.ts";
import { sampleAvro } from "./sample.ts";
import { typedAvro } from "./typed.ts";
import type { AvroType } from "./types.ts";

export const avroFormat: SchemaFormat = {
  parse(schema, { strictness = "default" } = {}) {
    const { json, type, imported, isPortable } = parseAvro(schema, strictness);
    const normalized = stringifyJson(normalizeAvro(type, imported));
    // Moving each definition to its first use can exceed the limit on nesting.
    if (!isPortable) parseJson(normalized, "The Avro schema");
    return {
      canonical: isPortable ? stringifyJson(json) : normalized,
      normalized,
      ...(imported.size > 0 && { inlined: stringifyJson(normalizeAvro(type, new Set())) }),
    };
  },

  compare: ({ reader, writer, strictness = "default" }) =>
    compareAvro({ reader: parseAvro(reader).type, writer: parseAvro(writer).type }, strictness),

  codec(schema) {
    const { type } = parseAvro(schema);
    return {
      toJson: (payload) => avroToJson(type, payload),
      fromJson: (text) => avroFromJson(type, text),
      edit: (original, text) => ({
        payload: avroFromJson(type, text),
        isExact: survivesJson(type, original),
      }),
      fieldType: () => fieldTypeOf(typedAvro(type)),
      sample: ({ nowMs }) => JSON.stringify(sampleAvro(type, nowMs), null, 2),
      typed: () => typedAvro(type),
    };
  },
};

/** A writer may split arrays into blocks, pad decimals, or set other bits in a NaN. */
function survivesJson(type: AvroType, payload: Uint8Array): boolean {
  try {
    return Buffer.compare(avroFromJson(type, avroToJson(type, payload)), payload) === 0;
  } catch (error) {
    // An edit may repair what can be read but not written, such as a decimal that is too long.
    if (error instanceof SchemaError) return false;
    throw error;
  }
}
