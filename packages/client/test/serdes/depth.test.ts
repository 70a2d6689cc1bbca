import { describe, expect, test } from "vitest";
import { z } from "zod";
import { json, type Serde } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";

function nested(levels: number, wrap = (next: object): object => ({ next })): object {
  let value = {};
  for (let level = 1; level < levels; level++) value = wrap(value);
  return value;
}

const circular: { next?: object } = {};
circular.next = circular;

const payloadOf = (serde: unknown) => (serde as { payload: Serde<unknown> }).payload;
const roundTrip = (serde: Serde<unknown>, value: object) =>
  serde.deserialize(Buffer.from(serde.serialize(value)));

const next = { name: "next", type: ["null", "Node"], default: null };
const avroNode = payloadOf(avro({ type: "record", name: "Node", fields: [next] }));
const protoNode = payloadOf(
  protobuf(`syntax = "proto3"; import "google/protobuf/struct.proto"; message Node {
    Node next = 1; repeated Node list = 2; map<string, Node> map = 3; google.protobuf.Struct s = 4;
  }`),
);
const ZodNode = z.object({
  get next() {
    return ZodNode.optional();
  },
});
const jsonNodes = [
  ["json", json()],
  ["json with Zod", json(ZodNode)],
  ["jsonSchema", payloadOf(jsonSchema({ properties: { next: { $ref: "#" } } }))],
  ["jsonSchema with Zod", payloadOf(jsonSchema(ZodNode))],
] as [string, Serde<unknown>][];

describe("a value", () => {
  test.each([
    ["Avro", avroNode, undefined],
    ["Protobuf", protoNode, undefined],
    ["Protobuf with lists", protoNode, (item: object) => ({ list: [item] })],
    ["Protobuf with maps", protoNode, (item: object) => ({ map: { item } })],
  ])("of %s has at most 1,000 levels", (_, serde, wrap) => {
    roundTrip(serde, nested(1_000, wrap));
    expect(() => serde.serialize(nested(1_001, wrap))).toThrow("more than 1000 levels");
    expect(() => serde.serialize(circular)).toThrow("circular");
  });

  test("in a Struct is written only if it can be read", () => {
    roundTrip(protoNode, { s: nested(499) });
    expect(() => protoNode.serialize({ s: nested(501) })).toThrow("more than 1000 levels");
  });

  test("of Avro that is too deep is not read", () => {
    expect(() => avroNode.deserialize(Buffer.alloc(100_000, 2))).toThrow("more than 1000 levels");
  });

  test.each(jsonNodes)("of %s is refused if it is too deep", (_, serde) => {
    roundTrip(serde, nested(500));
    expect(() => serde.serialize(nested(100_000))).toThrow("circular, or");
    expect(() => serde.serialize(circular)).toThrow("circular, or");
    const text = `${'{"next":'.repeat(100_000)}{}${"}".repeat(100_000)}`;
    expect(() => serde.deserialize(Buffer.from(text))).toThrow("more than 2000 levels");
  });
});

describe("a schema", () => {
  test("is refused if its object or its references are circular", () => {
    expect(() => avro(circular)).toThrow("circular, or nested more than 200 levels");
    const reference = { name: "a", schema: "{}", references: [] as never[] };
    reference.references.push(reference as never);
    expect(() => jsonSchema({}, { references: [reference] })).toThrow("more than 200 levels");
  });

  test("with a chain of thousands of types is refused clearly", () => {
    const types = Array.from({ length: 20_000 }, (_, index) => {
      const fields = index === 0 ? [] : [{ name: "a", type: `T${index - 1}` }];
      return { type: "record", name: `T${index}`, fields };
    });
    const references = [{ name: "types", schema: types }];
    expect(() => avro("T19999", { references })).toThrow("too long a chain of types");
  });
});
