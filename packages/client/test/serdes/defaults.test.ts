import { randomUUID } from "node:crypto";
import * as v from "valibot";
import { expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { json, type SchemaRegistry, type StandardSchema } from "../../src/index.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";

const uuid = (): string => randomUUID();
const now = () => Date.now();
const id = z.string().default(uuid);
const Event = z.object({ id, atMs: z.number().default(now) });
const ValibotEvent = v.object({
  id: v.optional(v.string(), uuid),
  atMs: v.nullish(v.number(), now),
});
const opaque = (schema: StandardSchema) => ({ "~standard": schema["~standard"] });
const Tagged = z.discriminatedUnion("is", [Event.extend({ is: z.literal(1) })]);

test.each<[string, StandardSchema, unknown]>([
  ["an object", Event, { id: undefined }],
  ["collections", z.record(z.string(), z.array(z.lazy(() => Event).nullable())), { a: [{}, null] }],
  ["a tuple", z.tuple([Event, id]), [{}]],
  ["a union", z.object({ a: Tagged, b: Tagged.optional() }), { a: { is: 1 } }],
  ["an intersection", Event.and(z.object({ other: id })), {}],
  ["a prefault", z.object({ meta: Event.prefault({}) }), {}],
  ["a Date", z.object({ at: z.coerce.date().default(() => new Date()) }), {}],
  ["a transformed field", z.object({ id: id.transform((text) => text.toUpperCase()) }), {}],
  ["a transformed object", Event.transform((each) => ({ ...each, n: 1 })), {}],
  ["a preprocessed object", z.preprocess((each) => each, Event), {}],
  ["a catch", z.object({ id: z.string().catch(uuid) }), {}],
  ["Valibot", v.array(v.union([v.string(), ValibotEvent])), [{}, { atMs: null }]],
  ["Zod 3", z3.array(z3.object({ atMs: z3.number().default(now) })), [{}]],
  ["another library", opaque(z.array(Event)), [{}]],
])("every read gives the same defaults in %s", (_name, schema, value) => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const before = structuredClone(value);
  const bytes = Buffer.from(json(schema).serialize(value));
  const first = json(schema).deserialize(bytes);
  vi.setSystemTime(now() + 1_000);
  expect(json(schema).deserialize(bytes)).toEqual(first);
  expect(value).toEqual(before);
});

test("every serde registers the same schema, and stores its defaults", async () => {
  const Schema = z.object({ default: id, events: z.array(Event).nullable() });
  const lookUp = vi.fn(async (_subject: string, _schema: { schema: string }) => ({ id: 1 }));
  const registry = { lookUp } as unknown as SchemaRegistry;
  for (const serde of [jsonSchema(Schema), jsonSchema(Schema)]) {
    await serde.preparation?.prepareFramer({ registry, topic: "t", side: "value" });
    expect(serde.payload!.serialize({ events: [{}] })).toMatch(/"default":.*"id":.*"atMs":/);
  }
  const [first, second] = lookUp.mock.calls.map(([, { schema }]) => JSON.parse(schema));
  expect(second).toEqual(first);
  expect(first.properties.default).toEqual({ type: "string" });
});

test("a default is stored if the branch that then matches reads the same value", () => {
  const schema = z.object({ id: z.string() }).or(z.object({ id: z.string().default(uuid) }));
  const bytes = Buffer.from(json(schema).serialize({}));
  expect(json(schema).deserialize(bytes)).toEqual(JSON.parse(bytes.toString()));
});

test("a stored default does not make readers choose another branch of a union", () => {
  const draft = { name: "ada" };
  const unionsWith = (generate: () => string): StandardSchema[] => [
    z
      .object({ id: z.string() })
      .or(z.object({ id: z.string().default(generate), name: z.string() })),
    z3
      .object({ id: z3.string() })
      .or(z3.object({ id: z3.string().default(generate), name: z3.string() })),
    v.union([
      v.object({ id: v.string() }),
      v.object({ id: v.optional(v.string(), generate), name: v.string() }),
    ]),
  ];
  // A default that reads the clock cannot be told from a constant one.
  for (const schema of [uuid, () => "new", () => new Date().toDateString()].flatMap(unionsWith)) {
    expect(() => json(schema).serialize(draft)).toThrow('at "name" would be read back');
  }
});
