import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { json, type StandardSchema } from "../../src/index.ts";
import { contentOf } from "../../src/producer/content.ts";

type Row = Record<string, unknown>;
type Change = (row: Row) => unknown;

const stored = (schema: StandardSchema, value: unknown) =>
  contentOf({ name: "t", value: json(schema) }, { value }).value as string;
const storedKey = (schema: StandardSchema, key: unknown) =>
  contentOf({ name: "t", key: json(schema) }, { key, value: null }).key;

const User = z.object({ id: z.string() });
const User3 = z3.object({ id: z3.string() });
const hash = "secret";
const pick: Change = (row) => ({ id: row.user_id });

/** Each case has a function, a value, and what is stored of that value. */
const cases: [string, Change, Row, Row][] = [
  ["picks", pick, { user_id: "1", hash, id: hash, by: { hash } }, { user_id: "1" }],
  ["unwraps", (row) => row.data ?? row, { data: { id: "1", hash }, hash }, { data: { id: "1" } }],
  ["flattens", (row) => ({ ...Object(row.a) }), { a: { hash, id: "1" } }, { a: { id: "1" } }],
  ["drops", ({ id }) => ({ id }), { hash, id: "1" }, { id: "1" }],
  [
    "joins items",
    (row) => ({ id: (row.all as Row[]).map(({ n }) => n).join() }),
    { all: [{ n: 1, hash }, { n: 2 }] },
    { all: [{ n: 1 }, { n: 2 }] },
  ],
  ["has a fallback", (row) => ({ id: row.name ?? "0" }), { name: "0", hash }, { name: "0" }],
  ["needs one of two", (row) => ({ id: row.a ?? row.b }), { a: "1", b: "1", hash }, { a: "1" }],
];

describe.each<[string, (change: (value: unknown) => object) => StandardSchema]>([
  ["Zod", (change) => z.preprocess(change, User)],
  ["Zod 3", (change) => z3.preprocess(change, User3)],
  ["Valibot", (change) => v.pipe(v.any(), v.transform(change), v.object({ id: v.string() }))],
  ["Zod's custom", (change) => z.custom().transform(change).pipe(User)],
  ["Zod 3's pipe", (change) => z3.any().transform(change).pipe(User3)],
  ["ArkType", (change) => type("object").pipe(change, type({ id: "string" }))],
])("%s", (_library, schemaOf) => {
  test.for(cases)("stores only what a function that %s needs", ([, change, value, needed]) => {
    const schema = schemaOf((row) => change(row as Row) as object);
    expect(stored(schema, value)).toBe(JSON.stringify(needed));
    expect(json(schema).deserialize(Buffer.from(stored(schema, value)))).toMatchObject({
      id: (change(value) as Row).id,
    });
    expect(storedKey(schema, needed)).toBe(JSON.stringify(needed));
    expect(() => storedKey(schema, value)).toThrow("does not declare");
  });
});

test("a nested function loses the unused fields of each instance, even circular ones", () => {
  class Entity {
    user_id = "1";
    self: unknown = this;
  }
  const schema = z.array(z.preprocess(pick, User));
  expect(stored(schema, [new Entity(), { user_id: "2", hash }])).toBe(
    '[{"user_id":"1"},{"user_id":"2"}]',
  );
});

test("a union stores what its function or another accepting option needs", () => {
  const upgrade = (row: Row) => ({ ...row, id: row.id ?? row.user_id });
  const Named = User.extend({ by: z.object({ name: z.string() }) });
  const schema = z.union([z.preprocess(upgrade, User), Named]);
  expect(stored(schema, { id: "1", hash, by: { name: "ada", hash } })).toBe(
    '{"id":"1","by":{"name":"ada"}}',
  );
  expect(stored(z.union([z.preprocess(pick, z.any()), User]), { id: "1", user_id: "2" })).toBe(
    '{"id":"1","user_id":"2"}',
  );
});

const lowerCase = (row: Row): Row =>
  Object.fromEntries(Object.entries(row).map(([name, value]) => [name.toLowerCase(), value]));

test.for<[string, StandardSchema]>([
  ["Zod's record", z.record(z.string(), z.unknown()).transform(lowerCase).pipe(User)],
  ["Zod's loose object", z.looseObject({}).transform(lowerCase).pipe(User)],
  ["Zod 3's record", z3.record(z3.unknown()).transform(lowerCase).pipe(User3)],
  [
    "Valibot's record",
    v.pipe(v.record(v.string(), v.any()), v.transform(lowerCase), v.object({ id: v.any() })),
  ],
])("the schema after %s decides what is stored", ([, schema]) => {
  expect(stored(schema, { id: "1", hash })).toBe('{"id":"1"}');
  const renamed = stored(schema, { ID: "1", HASH: hash });
  expect(renamed).not.toContain(hash);
  expect(json(schema).deserialize(Buffer.from(renamed))).toEqual({ id: "1" });
});

test("a loose object that is only transformed stores every field", () => {
  const schema = z.looseObject({}).transform(pick);
  expect(stored(schema, { user_id: "1", name: "ada" })).toContain('"name":"ada"');
});
