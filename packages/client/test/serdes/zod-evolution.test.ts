import type { ResolvedSchema } from "@sordini/model/schemas";
import { jsonFormat, jsonValidator } from "@sordini/schemas/json";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { json, type SchemaRegistry } from "../../src/index.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";

/** Returns the JSON Schema that a producer sends to the registry. */
async function registered(schema: z.ZodType): Promise<ResolvedSchema> {
  let text = "";
  const lookUp = async (_subject: string, given: { schema: string }) => {
    text = given.schema;
    return { id: 1 };
  };
  const registry = { lookUp } as unknown as SchemaRegistry;
  await jsonSchema(schema).preparation?.prepareFramer({ registry, topic: "t", side: "value" });
  return { schemaType: "JSON", schema: text, dependencies: [] };
}

const stored = (schema: z.ZodType, value: unknown) =>
  Buffer.from(jsonSchema(schema).payload!.serialize(value));
const objects = { object: z.object, strictObject: z.strictObject };
const other = z.strictObject({ kind: z.literal("other") });

function tree(item: z.ZodType): z.ZodType {
  const node: z.ZodType = z.lazy(() => z.object({ item, next: node.optional() }));
  return node;
}

describe.each<[string, (item: z.ZodObject) => z.ZodType, (item: object) => unknown]>([
  ["at the top", (item) => item, (item) => item],
  ["in an object", (item) => z.strictObject({ item: item.nullish() }), (item) => ({ item })],
  ["in an array", (item) => z.array(item.describe("An item")), (item) => [item, item]],
  ["in a tuple", (item) => z.tuple([z.number(), item]), (item) => [1, item]],
  ["in a record", (item) => z.record(z.string(), item), (item) => ({ item })],
  ["in a union", (item) => z.union([z.strictObject({}), other, item]), (item) => item],
  ["in a tagged union", (item) => z.discriminatedUnion("kind", [other, item]), (item) => item],
  [
    "in an intersection",
    (item) => item.and(z.object({ n: z.number() })),
    (item) => ({ ...item, n: 1 }),
  ],
  ["in a recursive schema", tree, (item) => ({ item, next: { item } })],
  ["in a named schema", (item) => z.array(item.meta({ id: "Item" })), (item) => [item]],
  ["before a transform", (item) => item.transform((value) => value), (item) => item],
])("an object %s", (_name, schemaAround, valueAround) => {
  const shape = { kind: z.literal("item"), at: z.coerce.date() };
  const item = { kind: "item", at: new Date(5) };
  const [oldValue, newValue] = [valueAround(item), valueAround({ ...item, note: "new" })];

  test.each(["object", "strictObject"] as const)("gains an optional field: z.%s", async (kind) => {
    const before = schemaAround(objects[kind](shape));
    const after = schemaAround(objects[kind]({ ...shape, note: z.string().optional() }));
    const [writer, reader] = [await registered(before), await registered(after)];
    expect(jsonFormat.compare({ reader, writer })).toEqual([]);
    const bytes = stored(after, newValue);
    jsonValidator(reader)(JSON.parse(String(bytes)));
    expect(jsonSchema(after).payload!.deserialize(bytes)).toEqual(newValue);
    expect(jsonSchema(before).payload!.deserialize(bytes)).toEqual(oldValue);
    expect(json(before).deserialize(bytes)).toEqual(oldValue);
    expect(jsonSchema(after).payload!.deserialize(stored(before, oldValue))).toEqual(oldValue);
  });

  test("is stored without undeclared properties", () => {
    const schema = schemaAround(z.object(shape));
    expect(stored(schema, newValue)).toEqual(stored(schema, oldValue));
  });
});

test("a strict object refuses to send an unknown property, and a loose one keeps it", () => {
  expect(() => stored(z.strictObject({}), { typo: 1 })).toThrow('Unrecognized key: "typo"');
  expect(String(stored(z.looseObject({}), { extra: 1 }))).toBe('{"extra":1}');
});

test("an unknown property does not excuse an invalid one", () => {
  expect(() => jsonSchema(other).payload!.deserialize(Buffer.from('{"kind":1,"extra":1}'))).toThrow(
    "kind",
  );
});

test("an intersection that Zod cannot merge still matches its records", async () => {
  const schema = z
    .object({ a: z.coerce.date() })
    .meta({ id: "A" })
    .and(z.object({ b: z.number() }));
  const value: unknown = JSON.parse(String(stored(schema, { a: 0, b: 2 })));
  expect(value).toEqual({ a: "1970-01-01T00:00:00.000Z", b: 2 });
  jsonValidator(await registered(schema))(value);
});
