// Describes what the serdes do with generated schemas and values.
import { serializingKey } from "@sordini/platform/key-scope";
import type { json, Serde } from "../../../src/index.ts";
import type { avro } from "../../../src/serdes/avro.ts";
import type { jsonSchema } from "../../../src/serdes/json-schema.ts";
import type { protobuf } from "../../../src/serdes/protobuf.ts";
import { type Generated, Random } from "./random.ts";
import { avroSchema, jsonText, jsonValue, protoSchema, standardSchema } from "./schemas.ts";

/** The serdes are a parameter, so that those of another commit can be compared. */
export interface Serdes {
  readonly json: typeof json;
  readonly avro: typeof avro;
  readonly jsonSchema: typeof jsonSchema;
  readonly protobuf: typeof protobuf;
}

export type Format = "avro" | "protobuf" | "zod" | "valibot" | "jsonSchema" | "json";

/** Each outcome is a line with stored bytes, a received value, or "refused: " and a message. */
export function outcomesOf(serdes: Serdes, format: Format, seed: number): string[] {
  const random = new Random(seed);
  const outcomes: string[] = [];
  const attempt = <T>(run: () => T, show: (result: T) => string): T | undefined => {
    try {
      const result = run();
      outcomes.push(show(result));
      return result;
    } catch (error) {
      outcomes.push(`refused: ${String(error)}`);
      return undefined;
    }
  };
  const generated = attempt(
    () => generate(serdes, format, random),
    () => "a schema",
  );
  if (generated === undefined) return outcomes;
  const serde = generated.schema.payload ?? generated.schema;
  const read = (bytes: Uint8Array) => attempt(() => serde.deserialize(bytes), describe);
  const write = (key: unknown) =>
    attempt(
      () => Buffer.from(serializingKey(serde, key)),
      (bytes) => bytes.toString("hex"),
    );
  for (let count = 0; count < 8; count++) {
    if (format !== "avro" && format !== "protobuf") read(Buffer.from(jsonText(random, 3)));
    const bytes = write(random.valueOf(generated));
    if (bytes === undefined) continue;
    write(read(bytes));
    read(bytes.subarray(0, random.below(bytes.length)));
    read(bytes.map((byte) => (random.below(bytes.length) === 0 ? random.below(256) : byte)));
  }
  return outcomes;
}

function generate(serdes: Serdes, format: Format, random: Random): Generated<Serde<unknown>> {
  if (format === "json") return { schema: serdes.json(), value: () => jsonValue(random, 3) };
  if (format === "avro") {
    const { schema, value } = avroSchema(random);
    return { schema: serdes.avro<unknown>(JSON.stringify(schema)), value };
  }
  if (format === "protobuf") {
    const { schema, value } = protoSchema(random);
    return { schema: serdes.protobuf(schema, { messageName: "M" }) as Serde<unknown>, value };
  }
  const { schema, value } = standardSchema(random);
  if (format === "jsonSchema") return { schema: serdes.jsonSchema(schema[0]), value };
  return { schema: serdes.json(schema[format === "zod" ? 0 : 1]), value };
}

/** Shows what JSON would hide: bigints, -0, undefined, classes and the order of keys. */
function describe(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (Object.is(value, -0)) return "-0";
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Date) return `Date(${value.getTime()})`;
  const members = Object.entries(value).map(([key, part]) => `${key}:${describe(part)}`);
  return `${Object.getPrototypeOf(value)?.constructor?.name}{${members.join()}}`;
}
