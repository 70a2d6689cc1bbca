import * as fc from "fast-check";
import { expect, test } from "vitest";
import { formatSchema, formatSchemaForDiff } from "../src/schemas/index.ts";

const format = (schema: string) => formatSchema({ schemaType: "AVRO", schema });

test("a schema is indented like the output of JSON.stringify", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 5 }), fc.nat(4), (value, indent) => {
      expect(format(JSON.stringify(value, null, indent))).toBe(JSON.stringify(value, null, 2));
    }),
  );
});

test("indenting preserves 64-bit numbers and the order of keys", () => {
  expect(format('{"b":9223372036854775807,"1":1.0}')).toBe(
    '{\n  "b": 9223372036854775807,\n  "1": 1.0\n}',
  );
});

test("a malformed or deeply nested schema from another registry gives bounded output", () => {
  expect(format('}}"open')).toBe('\n}\n}"open');
  expect(format("[".repeat(10_000)).length).toBeLessThan(1_000_000);
});

test("the text for a diff includes the references", () => {
  const references = [{ name: "a.proto", subject: "a", version: 2 }];
  expect(formatSchemaForDiff({ schemaType: "PROTOBUF", schema: "message B {}", references })).toBe(
    "// Reference a.proto: a, version 2\nmessage B {}\n",
  );
});
