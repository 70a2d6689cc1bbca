import { Ajv } from "ajv";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { SchemaGraph } from "../src/json/graph.ts";
import { jsonFormat } from "../src/json/index.ts";
import { resolved } from "./schemas.ts";

const name = fc.constantFrom("a", "b", "ab");
const names = fc.uniqueArray(name, { maxLength: 2 });
const count = fc.nat(2);
const scalar = fc.constantFrom(null, true, -1, 0, 0.5, 1, 2, "", "a", "b", "ab");
const type = fc.constantFrom("null", "boolean", "integer", "number", "string", "array", "object");

const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    scalar,
    fc.array(tie("value"), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom("a", "b", "ab", "c"), tie("value"), { noNullPrototype: true }),
  ),
}));

/** One keyword. The leniencies, which are `default` and overlap in `oneOf`, are left out. */
function keyword(depth: number): fc.Arbitrary<object> {
  const single = (keys: string[], values: fc.Arbitrary<unknown>) =>
    fc.tuple(fc.constantFrom(...keys), values).map(([key, it]) => ({ [key]: it }));
  const simple = [
    single(["type"], fc.uniqueArray(type, { minLength: 1, maxLength: 3 })),
    single(["enum"], fc.uniqueArray(scalar, { minLength: 1, maxLength: 3 })),
    single(
      ["minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum"],
      fc.constantFrom(0, 0.5, 1),
    ),
    single(
      ["minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties"],
      count,
    ),
    single(["required"], names),
    fc.constantFrom(
      { multipleOf: 2 },
      { multipleOf: 0.5 },
      { pattern: "^a" },
      { uniqueItems: true },
    ),
  ];
  if (depth === 0) return fc.oneof(...simple);
  const inner = fc.oneof(fc.boolean(), keywords(depth - 1).map(merge), keyword(depth - 1));
  const part = fc.oneof({ arbitrary: inner, weight: 5 }, fc.constant({ $ref: "#" }));
  const list = fc.array(inner, { minLength: 1, maxLength: 2 });
  return fc.oneof(
    ...simple,
    single(["properties", "patternProperties"], fc.dictionary(name, part, { maxKeys: 2 })),
    single(["additionalProperties", "items", "additionalItems"], part),
    single(["not", "propertyNames", "if", "then", "else"], inner),
    single(["allOf", "anyOf", "items"], list),
    single(["dependencies"], fc.dictionary(name, fc.oneof(names, inner), { maxKeys: 1 })),
  );
}

function keywords(depth: number): fc.Arbitrary<object[]> {
  return fc.array(keyword(depth), { maxLength: 3 });
}

function merge(parts: readonly object[]): object {
  return Object.assign({}, ...parts) as object;
}

test("a schema is compatible with itself, and its translation takes the same values", async () => {
  const ajv = new Ajv({ strict: false, validateSchema: false, code: { optimize: false } });
  const values = await fc.sample(value, { numRuns: 400 });
  const property = fc.property(keywords(2).map(merge), (original) => {
    const schema = resolved("JSON", original);
    expect(jsonFormat.compare({ reader: schema, writer: schema })).toEqual([]);
    const graph = new SchemaGraph();
    const [expected, actual] = [ajv.compile(original), graph.validator(graph.add(schema))];
    expect(values.filter((it) => expected(it) !== actual(it))).toEqual([]);
  });
  await fc.assert(property, { numRuns: 50 * inject("runsFactor") });
});
