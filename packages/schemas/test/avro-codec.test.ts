import avsc from "avsc";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parseScaled, parseDate } from "../src/avro/logical-types.ts";
import { avroFormat } from "../src/avro/index.ts";
import { SchemaError } from "../src/format.ts";
import { record, resolved } from "./schemas.ts";

const codecOf = (schema: unknown) => avroFormat.codec(resolved("AVRO", schema));
const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
const logical = (type: string, logicalType: string, rest = {}) => ({ type, logicalType, ...rest });
const decimal = logical("bytes", "decimal", { precision: 30, scale: 2 });
const map = (values: unknown) => ({ type: "map", values });

const everything = record("test.All", {
  scalars: record("Scalars", { a: "null", b: "boolean", c: "int", d: "long", e: "float" }),
  texts: record("Texts", { a: "double", b: "bytes", c: "string" }),
  times: {
    type: "array",
    items: [logical("int", "date"), logical("long", "timestamp-micros"), "string"],
  },
  choices: map([
    "null",
    "int",
    "long",
    "bytes",
    { type: "enum", name: "Color", symbols: ["RED", "GREEN"] },
    { type: "fixed", name: "Id", size: 16, logicalType: "uuid" },
    record("Tricky", { int: "int" }),
  ]),
  optional: ["null", "Texts", map("int")],
});

test.each([
  ["long", "9223372036854775807", "feffffffffffffffff01"],
  ["long", "-9223372036854775808", "ffffffffffffffffff01"],
  ["float", "0.1", "cdcccc3d"],
  ["double", "-0.0", "0000000000000080"],
  ["double", '"-Infinity"', "000000000000f0ff"],
  ["bytes", '"a\\u0000ÿ"', "066100ff"],
  [map("null"), '{"2":null,"1":null}', "040232023100"],
  [["null", "string"], '"a"', "020261"],
  [["int", "long"], '{"long":1}', "0202"],
  [["string", "float"], '{"float":"NaN"}', "020000c07f"],
  [["int", map("int")], '{"map":{"int":1}}', "020206696e740200"],
  [logical("int", "date"), '"1969-12-31"', "01"],
  [logical("int", "time-millis"), '"00:00:00.001"', "02"],
  [logical("int", "time-millis"), "-1", "01"],
  [logical("long", "timestamp-micros"), '"1969-12-31T23:59:59.999999Z"', "01"],
  [logical("long", "local-timestamp-nanos"), '"1970-01-01T00:00:00.000000001"', "02"],
  [logical("long", "timestamp-millis"), "9223372036854775807", "feffffffffffffffff01"],
  [decimal, "-0.01", "02ff"],
  [decimal, "1.28", "040080"],
  [{ ...decimal, type: "fixed", name: "D", size: 3 }, "-1.00", "ffff9c"],
])("%j shows %s for its bytes, and back", (schema, text, bytes) => {
  expect(codecOf(schema).toJson(Buffer.from(bytes, "hex"))).toBe(text);
  expect(hex(codecOf(schema).fromJson(text))).toBe(bytes);
});

test("what avsc encodes keeps its bytes, from our JSON and from Avro's JSON encoding", () => {
  const type = avsc.Type.forSchema(everything as avsc.Schema, { wrapUnions: true });
  const codec = codecOf(everything);
  for (let round = 0; round < 50; round++) {
    const value: unknown = type.random();
    const bytes = type.toBuffer(value);
    expect(hex(codec.fromJson(codec.toJson(bytes)))).toBe(hex(bytes));
    expect(hex(codec.fromJson(type.toString(value)))).toBe(hex(bytes));
  }
});

test("every long, timestamp and float keeps its bytes", async () => {
  const nanos = logical("long", "timestamp-nanos");
  const codec = codecOf(record("R", { a: "long", b: nanos, c: "float" }));
  const long = fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n);
  await fc.assert(
    fc.property(long, fc.float({ noNaN: true, noDefaultInfinity: true }), (integer, float) => {
      const bytes = codec.fromJson(`{"a":${integer},"b":${integer},"c":${float}}`);
      expect(codec.toJson(bytes)).toContain(`{"a":${integer},"b":"`);
      expect(codec.fromJson(codec.toJson(bytes))).toEqual(bytes);
    }),
  );
});

test("plain input may omit defaults, quote numbers and use any time zone", () => {
  const fields = [
    { name: "id", type: ["null", "long"] },
    { name: "at", type: logical("long", "timestamp-millis") },
    { name: "price", type: decimal, default: "\u0001" },
    { name: "pet", type: [record("Cat", { lives: "int" }), record("Dog", { tricks: "int" })] },
  ];
  const codec = codecOf({ type: "record", name: "R", fields });
  const text = '{"id":"9007199254740993","at":"2026-01-31T13:00:00+01:00","pet":{"tricks":2}}';
  expect(codec.toJson(codec.fromJson(text))).toBe(
    '{"id":9007199254740993,"at":"2026-01-31T12:00:00.000Z","price":0.01,' +
      '"pet":{"Dog":{"tricks":2}}}',
  );
});

test.each([
  [record("R", { a: "int" }), "{}", 'field "a": the field is missing'],
  [record("R", {}), '{"b":1}', 'field "b": the schema has no such field'],
  [{ type: "array", items: "int" }, "[1,2147483648]", 'field "[1]": expected a 32-bit integer'],
  ["long", "1.5", "expected a 64-bit integer, but got 1.5"],
  [["null", "int"], "true", "expected one of the types null, int, but got true"],
  [decimal, "0.001", "2 after the point"],
  ["float", "1e40", "a number in the range of a float"],
  [logical("int", "date"), '"2026-02-30"', 'like "2026-01-31"'],
  ["bytes", '"€"', "up to U+00FF"],
])("%j refuses %s", (schema, text, message) => {
  expect(() => codecOf(schema).fromJson(text)).toThrow(message);
});

describe("hostile input", () => {
  const hugeCount = "feffffffffffffff7f";

  test.each([
    [{ type: "array", items: "null" }, hugeCount, "too large"],
    [{ type: "array", items: "int" }, hugeCount, "ends too early"],
    ["bytes", hugeCount, "ends too early"],
    ["string", "01", "negative"],
    ["int", "0000", "1 bytes are left over"],
    [record("Loop", { next: "Loop" }), "", "nested more than 200"],
  ])("%j with the payload %s fails", (schema, bytes, message) => {
    expect(() => codecOf(schema).toJson(Buffer.from(bytes, "hex"))).toThrow(message);
  });

  test("random bytes are decoded or refused with a SchemaError", async () => {
    const codec = codecOf(everything);
    const decodes = (bytes: Uint8Array) => {
      try {
        return typeof JSON.parse(codec.toJson(bytes)) === "object";
      } catch (error) {
        return error instanceof SchemaError;
      }
    };
    await fc.assert(fc.property(fc.uint8Array({ max: 4, size: "medium" }), decodes), {
      numRuns: 500,
    });
  });

  test("defaults that double at each level fail", () => {
    let type: unknown = record("T0", {});
    for (let level = 1; level < 50; level++) {
      const fields = [
        { name: "a", type, default: {} },
        { name: "b", type: `T${level - 1}`, default: {} },
      ];
      type = { type: "record", name: `T${level}`, fields };
    }
    expect(() => codecOf(type).fromJson("{}")).toThrow("too complex");
    expect(() => codecOf(type).toJson(new Uint8Array())).toThrow("too large");
  });

  test("names of Object's properties are ordinary names", () => {
    const codec = codecOf(record("__proto__", { ["__proto__"]: map("int"), constructor: "int" }));
    const text = '{"__proto__":{"__proto__":1,"polluted":2},"constructor":3}';
    expect(codec.toJson(codec.fromJson(text))).toBe(text);
    expect({}).not.toHaveProperty("polluted");
  });
});

test("short decimals are scaled as exactly as those with an exponent", async () => {
  const texts = await fc.sample(fc.stringMatching(/^-?\d{1,9}(\.\d{1,6}0?)?$/), {
    numRuns: 500,
    seed: 1,
  });
  for (const scale of [0, 2, 5, 9]) {
    const scaled = (suffix: string) =>
      texts.map((text) => parseScaled(text + suffix, { precision: 10, scale }));
    expect(scaled("")).toEqual(scaled("e0"));
  }
});

test("a date must exist", () => {
  const dates = ["2024-02-29", "2023-02-29", "2024-04-31", "2024-13-01", "2024-01-00"];
  expect(dates.map(parseDate)).toEqual([19_782, null, null, null, null]);
});

test.each([
  [["double", "long"], "9007199254740993", '{"long":9007199254740993}'],
  [["int", "double", "long"], "9007199254740993.0", '{"long":9007199254740993}'],
  [["float", "int"], "16777217", '{"int":16777217}'],
  [["double", "long"], "7", '{"double":7}'],
  [["double", "long"], '{"double":9007199254740993}', '{"double":9007199254740992}'],
  [["double", "int"], "9007199254740993", '{"double":9007199254740992}'],
])("the union %j rounds the integer %s only if it must", (union, text, expected) => {
  const codec = codecOf(union);
  expect(codec.toJson(codec.fromJson(text))).toBe(expected);
});
