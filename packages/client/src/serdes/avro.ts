// The entry "@sordini/client/avro".
import {
  avroFromValue,
  avroLayout,
  avroValueReader,
  compareAvro,
  parseAvro,
} from "@sordini/schemas/avro/values";
import { SchemaError } from "@sordini/schemas/format";
import type { Serde } from "../types/serde.ts";
import type { AvroInput, AvroOutput } from "./avro-types.ts";
import { localSchema, parseLocal } from "./local-schema.ts";
import { checkRegistryOptions, type ReferencedSchema, type RegistryOptions } from "./options.ts";
import { type RegisteredFormat, registeredSerde } from "./registered.ts";

export type { AvroInput, AvroOutput, ReferencedSchema, RegistryOptions };

/** An Avro schema: an object, a union, the name of a primitive type, or JSON text. */
export type AvroSchema = string | object;

type References = readonly ReferencedSchema<AvroSchema>[];

/** Options for `avro`. */
export interface AvroOptions<R extends References = References> extends RegistryOptions {
  /** The named types that the schema uses without defining them. */
  readonly references?: R | undefined;
}

/** The schemas of these references, and of their own references. */
type SchemasOf<R> = References extends R
  ? never
  : R extends readonly (infer Each)[]
    ? Each extends { readonly schema: infer Schema; readonly references?: infer Inner }
      ? Schema | SchemasOf<Inner>
      : never
    : never;

/**
 * Returns a serde for Avro in Confluent's wire format. The types of its values are inferred from a
 * schema that is written inline or `as const`. A record that was written with another version of
 * the schema is converted to this one, by Avro's rules. A decimal is a string such as "19.99", and
 * is never rounded. Throws INVALID_CONFIG for a bad schema.
 *
 * @example const orders = { name: "orders", value: avro(Order) } as const;
 * @example const value = avro<Order>(readFileSync("order.avsc", "utf8"));
 */
export function avro<
  Value = never,
  const Schema extends AvroSchema = AvroSchema,
  const R extends References = References,
>(
  schema: Schema,
  options?: AvroOptions<R>,
): [Value] extends [never]
  ? Serde<AvroInput<Schema, SchemasOf<R>>, AvroOutput<Schema, SchemasOf<R>>>
  : Serde<NoInfer<Value>>;
export function avro(schema: AvroSchema, options: AvroOptions = {}): Serde<unknown> {
  checkRegistryOptions(options, ["references"]);
  const isTypeName = typeof schema === "string" && /^[\w.]+$/.test(schema);
  const local = localSchema("AVRO", isTypeName ? `"${schema}"` : schema, options.references);
  const { own, layout } = parseLocal(local, (resolved) => {
    const { type } = parseAvro(resolved);
    return { own: type, layout: avroLayout(type) };
  });
  const format: RegisteredFormat<unknown> = {
    compare: ({ reader, writer, strictness }) =>
      compareAvro({ reader: parseAvro(reader).type, writer: parseAvro(writer).type }, strictness),
    local,
    payloadLayout: `Avro ${layout}`,
    readerOf: (writer, { isLossless }) =>
      avroValueReader({ reader: own, writer: parseAvro(writer).type, isLossless }),
    converterTo(latest) {
      const pair = { reader: parseAvro(latest).type, writer: own };
      const [problem] = compareAvro(pair);
      if (problem !== undefined) throw new SchemaError(problem.message);
      const read = avroValueReader(pair);
      return (payload) => avroFromValue(pair.reader, read(payload));
    },
  };
  const payloadSerde: Serde<unknown> = {
    serialize: (value) => avroFromValue(own, value),
    deserialize: avroValueReader({ reader: own, writer: own }),
  };
  return registeredSerde(payloadSerde, format, options);
}
