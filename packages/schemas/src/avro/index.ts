// Avro, without a library and without generated code.
import { parseJson, stringifyJson } from "../exact-json.ts";
import type { SchemaFormat } from "../format.ts";
import { fieldTypeOf } from "../typed.ts";
import { compareAvro } from "./compare.ts";
import { avroToJson } from "./decode.ts";
import { avroFromJson } from "./encode.ts";
import { normalizeAvro } from "./normalize.ts";
import { parseAvro } from "./parse.ts";
import { sampleAvro } from "./sample.ts";
import { typedAvro } from "./typed.ts";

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
      edit(original, text) {
        // A writer may split arrays into blocks, pad decimals, or set other bits in a NaN.
        const baseline = avroFromJson(type, avroToJson(type, original));
        const isExact = Buffer.compare(baseline, original) === 0;
        return { payload: avroFromJson(type, text), isExact };
      },
      fieldType: () => fieldTypeOf(typedAvro(type)),
      sample: ({ nowMs }) => JSON.stringify(sampleAvro(type, nowMs), null, 2),
      typed: () => typedAvro(type),
    };
  },
};
