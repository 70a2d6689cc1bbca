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
  ["Zod 3", (change) => z3.preprocess(change, z3.object({ id: z3.string() }))],
  ["Valibot", (change) => v.pipe(v.any(), v.transform(change), v.object({ id: v.string() }))],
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
