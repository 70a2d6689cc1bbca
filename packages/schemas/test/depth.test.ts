import { expect, test } from "vitest";
import { loadFormat } from "../src/index.ts";
import { proto3 } from "./protobuf/support.ts";
import { resolved } from "./schemas.ts";

const protobuf = await loadFormat("PROTOBUF");

test.each(["{}", '{"n":12345678901234567}'])("deep JSON around %s is no Protobuf", (inner) => {
  const codec = protobuf.codec(proto3("message M { M next = 1; int64 n = 2; }"));
  const nested = (levels: number) => '{"next":'.repeat(levels - 1) + inner + "}".repeat(levels - 1);
  expect(codec.toJson(codec.fromJson(nested(100)))).toContain("next");
  expect(() => codec.fromJson(nested(100_000))).toThrow("more than 200 levels");
});

test.each([
  ["braces", (levels: number) => `(x) = ${"{ a ".repeat(levels - 1)}{}${"}".repeat(levels - 1)}`],
  [
    "brackets",
    (levels: number) => `(x) = { ${"a < ".repeat(levels - 1)}${">".repeat(levels - 1)} }`,
  ],
  ["a name", (levels: number) => `(x)${".a".repeat(levels)} = 1`],
])("a new Protobuf option has at most 100 levels in %s, and a stored one any", (_, option) => {
  const schemaOf = (levels: number) => proto3(`option ${option(levels)}; message M {}`);
  const parse = (levels: number) => protobuf.parse(schemaOf(levels), { strictness: "default" });
  parse(100);
  expect(() => parse(101)).toThrow("at most 100 levels");
  expect(protobuf.codec(schemaOf(150_000)).toJson(Uint8Array.of(0))).toBe("{}");
});

test("a chain of thousands of types is refused clearly", async () => {
  const chain = Array.from({ length: 10_000 }, (_, index) => [
    index,
    { properties: { a: index === 0 ? {} : { $ref: `#/definitions/${index - 1}` } } },
  ]);
  const schema = { $ref: "#/definitions/9999", definitions: Object.fromEntries(chain) as object };
  const codec = (await loadFormat("JSON")).codec(resolved("JSON", schema));
  expect(() => codec.fromJson("{}")).toThrow("too long a chain of types");
});

test("an Avro schema whose smallest value is enormous has no sample", async () => {
  const fields = Array.from({ length: 40 }, (_, index) => {
    const type = index === 0 ? "int" : `T${index - 1}`;
    const halves = ["a", "b"].map((name) => ({ name, type }));
    return { name: `f${index}`, type: { type: "record", name: `T${index}`, fields: halves } };
  });
  const schema = resolved("AVRO", { type: "record", name: "Root", fields });
  const codec = (await loadFormat("AVRO")).codec(schema);
  expect(() => codec.sample({ nowMs: 0 })).toThrow("A sample would");
});
