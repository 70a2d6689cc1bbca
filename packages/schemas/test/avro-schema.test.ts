import { describe, expect, test } from "vitest";
import { avroFormat } from "../src/avro/index.ts";
import { record, resolved } from "./schemas.ts";

const parse = (schema: unknown, dependencies = {}) =>
  avroFormat.parse(resolved("AVRO", schema, dependencies));
const compare = (writer: unknown, reader: unknown) =>
  avroFormat.compare({
    reader: resolved("AVRO", reader),
    writer: resolved("AVRO", writer),
    strictness: "strict",
  });
const enumOf = (symbols: string[], rest = {}) => ({ type: "enum", name: "E", symbols, ...rest });
const fixed = (size: number) => ({ type: "fixed", name: "F", size });
const withField = (field: object) => ({ type: "record", name: "R", fields: [field] });
const decimal = (precision: number, scale: number) => ({
  type: "bytes",
  logicalType: "decimal",
  precision,
  scale,
});

describe("parsing", () => {
  test("refuses defaults that need each other without trying every path", () => {
    const inner = { ...withField({ name: "b", type: ["R", "S"], default: {} }), name: "S" };
    const schema = withField({ name: "a", type: ["R", inner], default: {} });
    expect(() => parse(schema)).toThrow("the default is not a value");
  });

  test("the canonical text loses only its white space", () => {
    const schema = '{ "type": "long", "x": 9223372036854775807 }';
    expect(avroFormat.parse({ schemaType: "AVRO", schema, dependencies: [] }).canonical).toBe(
      '{"type":"long","x":9223372036854775807}',
    );
  });

  test("the normalized text ignores spelling, but not documentation", () => {
    const { normalized } = parse(record("a.R", { x: { type: "int" }, y: ["null", "a.R"] }));
    const respelled = record("R", { x: "int", y: ["null", "R"] }, { namespace: "a" });
    expect(parse(respelled).normalized).toBe(normalized);
    expect(parse(JSON.parse(normalized)).normalized).toBe(normalized);
    expect(parse({ ...respelled, doc: "Text" }).normalized).not.toBe(normalized);
  });

  test("a referenced type is used by name, and is not copied into the normalized text", () => {
    const address = record("shop.Address", { zip: "string" });
    expect(parse(["shop.Address"], { a: address, b: address }).normalized).toBe('["shop.Address"]');
  });

  test("a default of the wrong type is accepted only in a stored schema", () => {
    const fields = [{ name: "a", type: "string", default: null }];
    const schema = resolved("AVRO", { type: "record", name: "R", fields });
    expect(() => avroFormat.parse(schema)).toThrow(
      'the default is not a value of the type "string"',
    );
    expect(() => avroFormat.parse(schema, { strictness: "lenient" })).not.toThrow();
  });

  test.each([
    [
      record("R", { a: record("S", { b: "Missing" }) }),
      'field "a.b": the type "Missing" is unknown',
    ],
    ["constructor", 'the type "constructor" is unknown'],
    [["int", "int"], 'the union branch "int" appears twice'],
    [["int", ["null"]], "cannot directly contain another union"],
    [[fixed(1), fixed(2)], 'the union branch "F" appears twice'],
    [record("R", { "a;process.exit()": "int" }), "must be 1 to 1000 ASCII letters"],
    [record("a'b.R", {}), "the namespace of"],
    [enumOf(["A", "A"]), 'the symbol "A" appears twice'],
    [enumOf(["A"], { default: "B" }), "is not one of its symbols"],
    [fixed(-1), "must be a number of bytes"],
    [{ type: "array" }, 'the attribute "items" is missing'],
    [{ type: "record", name: "R" }, 'needs "fields"'],
    [null, "expected a type name"],
  ])("%j is refused", (schema, message) => expect(() => parse(schema)).toThrow(message));
});

describe("compatibility", () => {
  const list = (value: string) => record("List", { value, next: ["null", "List"] });

  test.each([
    ["a promotion", "int", "double"],
    ["bytes as a string", "bytes", "string"],
    ["a removed field", record("R", { a: "int" }), record("R", {})],
    ["a field with a default", record("R", {}), withField({ name: "a", type: "int", default: 1 })],
    [
      "a default for any branch of a union",
      record("R", {}),
      withField({ name: "a", type: ["string", "null"], default: null }),
    ],
    [
      "a field alias",
      record("R", { a: "int" }),
      withField({ name: "b", type: "long", aliases: ["a"] }),
    ],
    ["a type alias", record("n.Old", {}), record("n.New", {}, { aliases: ["Old"] })],
    ["another namespace", record("a.R", {}), record("b.R", {})],
    ["a new symbol", enumOf(["A"]), enumOf(["B", "A"])],
    ["a removed symbol with a default", enumOf(["A", "B"]), enumOf(["A"], { default: "A" })],
    ["a type that became optional", "int", ["null", "long"]],
    ["a union that one type can read", ["int", "float"], "double"],
    ["a recursive type", list("int"), list("long")],
    ["a decimal with more digits", decimal(4, 2), decimal(6, 2)],
  ])("the reader accepts %s", (_, writer, reader) => expect(compare(writer, reader)).toEqual([]));

  test.each([
    ["long", "int", "", "the reader's type int cannot read the writer's type long"],
    [record("R", {}), record("R", { a: "int" }), "a", "the reader has no default"],
    [record("R", {}), withField({ name: "a", type: "int", default: "x" }), "a", "does not match"],
    [record("A", {}), record("B", {}), "", "add it as an alias"],
    [enumOf(["A", "B"]), enumOf(["A"]), "", "lacks B"],
    [fixed(4), fixed(8), "", "expects 8 bytes"],
    [["null", "int"], "int", "", "the writer's type null"],
    ["string", ["null", "int"], "", "no branch for type string"],
    [list("long"), list("int"), "value", "cannot read"],
    [decimal(4, 2), decimal(4, 1), "", "decimal(4, 1) cannot read the writer's decimal(4, 2)"],
  ])("data of %j cannot be read as %j", (...[writer, reader, path, reason]) => {
    expect(compare(writer, reader)).toEqual([{ path, message: expect.stringContaining(reason) }]);
  });

  test("a message names the field inside unions, arrays and maps", () => {
    const order = (price: string) => {
      const values = record("Line", { price });
      return record("Order", {
        lines: ["null", { type: "array", items: { type: "map", values } }],
      });
    };
    expect(compare(order("double"), order("int"))[0]?.message).toBe(
      `At field "lines[].*.price", the reader's type int cannot read the writer's type double`,
    );
  });

  test("a type that doubles at each of 1,000 levels is compared once per level", () => {
    const levels = Array.from({ length: 1000 }, (_, level) =>
      record(`T${level}`, level === 0 ? {} : { a: `T${level - 1}`, b: `T${level - 1}` }),
    );
    expect(compare(levels, levels)).toEqual([]);
  });
});
