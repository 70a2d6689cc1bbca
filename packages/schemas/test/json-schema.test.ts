import { describe, expect, test } from "vitest";
import { jsonFormat } from "../src/json/index.ts";
import { resolved } from "./schemas.ts";

const draft4 = "http://json-schema.org/draft-04/schema#";
const draft6 = "http://json-schema.org/draft-06/schema#";
const draft2019 = "https://json-schema.org/draft/2019-09/schema";
const draft2020 = "https://json-schema.org/draft/2020-12/schema";
const [string, integer, number] = [{ type: "string" }, { type: "integer" }, { type: "number" }];

const parse = (schema: unknown) =>
  jsonFormat.parse(resolved("JSON", schema), { strictness: "strict" });
const codecOf = (schema: unknown, dependencies = {}) =>
  jsonFormat.codec(resolved("JSON", schema, dependencies));
const compare = (writer: unknown, reader: unknown) =>
  jsonFormat.compare({
    reader: resolved("JSON", reader),
    writer: resolved("JSON", writer),
  });
const open = (properties: object, rest = {}) => ({ type: "object", properties, ...rest });
const closed = (properties: object, rest = {}) =>
  open(properties, { additionalProperties: false, ...rest });

describe("parsing", () => {
  test("the normalized text has sorted keys", () => {
    expect(parse({ type: "string", description: "x" })).toEqual({
      canonical: '{"type":"string","description":"x"}',
      normalized: '{"description":"x","type":"string"}',
    });
  });

  test.each([
    [open({ a: { type: "text" } }), "#/properties/a/type must be one of array, boolean"],
    [{ $defs: { a: { minimum: "1" } } }, "must be number"],
    [{ $ref: "#/x", x: { allOf: 1 } }, "must be array"],
    [{ $schema: "https://example.com/mine" }, "unknown $schema"],
    [{ $ref: "http://169.254.169.254/latest" }, "schemas are never fetched"],
    [{ $ref: "#/constructor" }, "unknown $ref"],
    [{ anyOf: [{ $ref: "#" }] }, "a loop of $refs"],
    [{ pattern: "(" }, "not a valid regular expression"],
    [7, "must be object,boolean"],
  ])("%j is refused", (schema, message) => expect(() => parse(schema)).toThrow(message));
});

test("a huge pattern is refused before it is compiled", () => {
  expect(() => parse({ pattern: "[\\p{L}\\p{N}]".repeat(70_000) })).toThrow("longer than 5000");
});

test.each([
  { $schema: draft2019, items: [string, number], additionalItems: false },
  { $schema: draft4, readOnly: "yes", $id: 1 },
  { $schema: draft6, writeOnly: "yes" },
])("%j is valid in its draft", (schema) => {
  for (const strictness of ["default", "strict"] as const) {
    expect(() => jsonFormat.parse(resolved("JSON", schema), { strictness })).not.toThrow();
  }
});

test.each([
  [{ $schema: draft2020, items: [string] }, 'use "prefixItems"'],
  [{ $schema: draft2019, items: [string], additionalItems: 1 }, "must be a schema"],
])("%j is invalid in its draft", (schema, message) => {
  expect(() => jsonFormat.parse(resolved("JSON", schema), {})).toThrow(message);
});

describe("the codec", () => {
  test.each([
    [{ $schema: draft4, minimum: 1, exclusiveMinimum: true }, "2", "1"],
    [{ $schema: draft6, const: 1, if: true, else: false }, "1", "2"],
    [{ items: [string], additionalItems: false }, '["a"]', '["a",1]'],
    [{ $schema: draft2019, items: [string], unevaluatedItems: false }, '["a"]', '["a",1]'],
    [{ dependencies: { a: ["b"], c: false } }, '{"a":1,"b":1}', '{"a":1}'],
    [{ $schema: draft2019, type: "array", items: { $recursiveRef: "#" } }, "[[]]", "[[1]]"],
    [{ $schema: draft2020, $ref: "#a", $defs: { x: { $anchor: "a", ...string } } }, '"a"', "1"],
    [{ $ref: "#/definitions/a~1b%20c", definitions: { "a/b c": string } }, '"a"', "1"],
    [{ $schema: draft4, items: open({}, { required: [] }) }, "[{}]", "[1]"],
    [{ $schema: draft2020, items: { $id: "#/items", enum: ["a", "a"] } }, '["a"]', '["b"]'],
    [{ $async: true, nullable: true, ...string }, '"a"', "null"],
    [{ required: ["constructor"] }, '{"constructor":1}', "{}"],
    [{ pattern: "^(?!a)" }, '"b"', '"a"'],
    [{ pattern: "^(a+)+$" }, '"aa"', `"${"a".repeat(100)}!"`],
    [{ properties: { "');throw 1;//": { const: "`${x}" } } }, "{}", `{"');throw 1;//":1}`],
  ])("%j accepts %s and refuses another value", (schema, valid, invalid) => {
    const codec = codecOf(schema);
    expect(codec.toJson(codec.fromJson(valid))).toBe(valid);
    expect(() => codec.fromJson(invalid)).toThrow("does not match its JSON schema");
  });

  test("references resolve by name or by URI, across drafts", () => {
    const lines = { type: "array", items: { $ref: "line.json#/definitions/line" } };
    const codec = codecOf(open({ lines }, { $schema: draft2020, $id: "https://a.example/order" }), {
      "https://b.example/price": { $schema: draft4, minimum: 0, exclusiveMinimum: true },
      "line.json": { definitions: { line: open({ price: { $ref: "https://b.example/price" } }) } },
    });
    expect(() => codec.fromJson('{"lines":[{"price":1},{"price":0}]}')).toThrow(
      'at field "lines[1].price": must be > 0',
    );
  });

  test("64-bit numbers stay exact, and data that is not JSON is refused", () => {
    const codec = codecOf(integer);
    expect(codec.toJson(codec.fromJson(" 9223372036854775807"))).toBe("9223372036854775807");
    expect(() => codec.toJson(Buffer.from("{"))).toThrow("The data is not valid JSON");
  });
});

describe("compatibility", () => {
  const tree = (value: object) => closed({ value, children: { items: { $ref: "#" } } });
  const conditional = { if: { required: ["a"] }, else: { required: ["b"] } };
  const strict = { $schema: draft2020, unevaluatedProperties: false };

  test.each([
    ["integer as number", integer, number],
    ["changed annotations", { ...string, title: "a" }, { ...string, title: "b", "x-y": 1 }],
    ["a property added to a closed object", closed({}), closed({ a: string })],
    ["a property removed from an open object", open({ a: string }), open({})],
    ["an unrestricted property added to an open object", open({}), open({ a: {} })],
    ["an object that was opened", closed({ a: string }), open({ a: string })],
    [
      "a property that was additional",
      open({}, { additionalProperties: string }),
      open({ a: string }),
    ],
    [
      "a property that a pattern covers",
      closed({ s1: string }),
      closed({}, { patternProperties: { "^s": string } }),
    ],
    [
      "a required property with a default",
      closed({}),
      closed({ a: { default: 1 } }, { required: ["a"] }),
    ],
    [
      "a property added next to unevaluatedProperties",
      open({}, strict),
      open({ a: string }, strict),
    ],
    ["more enum values", { enum: ["a"] }, { enum: ["a", "b"] }],
    ["wider bounds", { ...integer, minimum: 2, multipleOf: 4 }, { minimum: 1, multipleOf: 2 }],
    ["a finer decimal step", { multipleOf: 0.3 }, { multipleOf: 0.1 }],
    [
      "a longer closed tuple",
      { items: [string], additionalItems: false },
      { items: [string, number] },
    ],
    [
      "a tuple in a newer draft",
      { items: [integer] },
      { $schema: draft2020, prefixItems: [number] },
    ],
    ["a type that became a union", string, { oneOf: [{ type: "null" }, string] }],
    ["a list of types as a union", { type: ["string", "integer"] }, { anyOf: [number, string] }],
    [
      "a new branch",
      { oneOf: [open({ a: string })] },
      { oneOf: [open({ b: string }), open({ a: string })] },
    ],
    ["fewer parts of allOf", { allOf: [string, { minLength: 1 }] }, { allOf: [string] }],
    ["a narrower not", { not: number }, { not: integer }],
    ["fewer dependencies", { dependencies: { a: ["b", "c"] } }, { dependencies: { a: ["b"] } }],
    ["a recursive schema", tree(integer), tree(number)],
    ["an unchanged condition", closed({}, conditional), closed({ c: string }, conditional)],
  ])("the reader accepts %s", (_, writer, reader) => expect(compare(writer, reader)).toEqual([]));

  test.each([
    [number, integer, "", "expects type integer, but the writer may write number"],
    [open({}), open({ a: string }), "a", "its object is open"],
    [closed({ a: string }), closed({}), "a", "the reader does not allow it"],
    [open({}), closed({}), "", "the writer allows additional properties"],
    [open({}), open({}, { additionalProperties: string }), "*", "only the reader has"],
    [open({ a: string }), open({ a: string }, { required: ["a"] }), "a", "the writer may omit it"],
    [{ enum: ["a", "b"] }, { enum: ["a"] }, "", 'may write "b"'],
    [string, { enum: ["a"] }, "", "expects type enum"],
    [{ maximum: 5 }, { exclusiveMaximum: 5 }, "", '"exclusiveMaximum": 5'],
    [{ minLength: 1 }, { minLength: 2 }, "", '"minLength": 2'],
    [{ pattern: "a" }, { pattern: "b" }, "", 'the pattern "b"'],
    [{ items: [string] }, { items: [string, string] }, "[1]", "expects type string"],
    [{ items: open({ a: number }) }, { items: open({ a: integer }) }, "[].a", "type integer"],
    [{ oneOf: [string, number] }, { oneOf: [string] }, "", "may write oneOf(string, number)"],
    [{ not: integer }, { not: number }, "", '"not" may exclude'],
    [{}, { dependencies: { a: ["b"] } }, "", "expects type object"],
    [open({ a: {} }), open({ a: conditional }), "a", "expects type if"],
    [
      closed({ b: string }),
      open({}, { patternProperties: { "(?=a)": false } }),
      "b",
      "the reader does not allow it",
    ],
  ])("data of %j cannot be read as %j", (...[writer, reader, path, reason]) => {
    expect(compare(writer, reader)).toEqual([{ path, message: expect.stringContaining(reason) }]);
  });

  test("a change in a recursive schema is reported once", () => {
    const paths = compare(tree(number), tree(integer)).map(({ path }) => path);
    expect(paths).toEqual(["value"]);
  });

  test("a change inside a referenced schema is found", () => {
    const order = (price: object) => resolved("JSON", open({ price: { $ref: "p" } }), { p: price });
    const [found] = jsonFormat.compare({ writer: order(number), reader: order(string) });
    expect(found?.path).toBe("price");
  });

  test("references that double at each level are compared once per level", () => {
    const doubling = (leaf: object) => {
      const levels = Array.from({ length: 60 }, (_, level) => {
        const next = { $ref: `#/levels/${level + 1}` };
        return open({ a: next, b: next });
      });
      return { $ref: "#/levels/0", levels: [...levels, leaf] };
    };
    expect(compare(doubling(integer), doubling(number))).toEqual([]);
    expect(compare(doubling(number), doubling(integer))).toHaveLength(20);
  });
});
