// `json(schema)` stores what readers get, and a key must already be in that form.
import { createHash } from "node:crypto";
import { type } from "arktype";
import * as fc from "fast-check";
import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { json, type Serde, type StandardSchema } from "../../src/index.ts";
import { contentOf } from "../../src/producer/content.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";

type AnySerde = Serde<never, unknown>;

const stored = (serde: AnySerde, value: unknown) =>
  contentOf({ name: "t", value: serde }, { value }).value as string;
const storedKey = (serde: AnySerde, key: unknown) =>
  contentOf({ name: "t", key: serde }, { key, value: null }).key as string;
const read = (serde: AnySerde, text: string) => serde.payload!.deserialize(Buffer.from(text));

/** One schema in three libraries, and its valid inputs, which have undeclared fields. */
interface Shape {
  readonly Zod: z.ZodType;
  readonly Valibot: v.GenericSchema;
  readonly ArkType: type.Any;
  readonly input: fc.Arbitrary<unknown>;
}

const mask = (card: string) => card.slice(-4).padStart(8, "*");
const toDate = (text: string) => new Date(text);
const text = fc.constantFrom("a", " a", "A ", "b", "é😀", "");
const transformed = (change: (text: string) => unknown, input: Shape["input"]): Shape => ({
  Zod: z.string().transform(change),
  Valibot: v.pipe(v.string(), v.transform(change)),
  ArkType: type("string").pipe((each) => change(each)),
  input,
});
const leaves: Shape[] = [
  { Zod: z.string(), Valibot: v.string(), ArkType: type("string"), input: text },
  { Zod: z.number(), Valibot: v.number(), ArkType: type("number"), input: fc.nat(2) },
  transformed((each) => each.trim().toLowerCase(), text),
  transformed(mask, fc.constantFrom("secret-1234", "****1234")),
  transformed(toDate, fc.constantFrom("2025-01-01", "2025-01-01T00:00:00.000Z")),
];

function objectOf(fields: [name: string, shape: Shape, isRequired: boolean][]): Shape {
  const zod: Record<string, z.ZodType> = {};
  const valibot: v.ObjectEntries = {};
  const ark: Record<string, unknown> = {};
  const inputs: Record<string, Shape["input"]> = {
    hash: fc.constant("secret"),
    version: fc.constant(1),
  };
  for (const [name, shape, isRequired] of fields) {
    zod[name] = isRequired ? shape.Zod : shape.Zod.optional();
    valibot[name] = isRequired ? shape.Valibot : v.optional(shape.Valibot);
    ark[isRequired ? name : `${name}?`] = shape.ArkType;
    inputs[name] = shape.input;
  }
  const requiredKeys = fields.filter(([, , isRequired]) => isRequired).map(([name]) => name);
  return {
    Zod: z.object({ version: z.number().default(1), ...zod }),
    Valibot: v.object({ version: v.optional(v.number(), 1), ...valibot }),
    ArkType: type.raw({ version: "number = 1", ...ark }),
    input: fc.record(inputs, { requiredKeys }).chain(shuffled),
  };
}

function shuffled(object: object) {
  const entries = Object.entries(object);
  return fc.shuffledSubarray(entries, { minLength: entries.length }).map(Object.fromEntries);
}

const { object: shapes } = fc.letrec<{ any: Shape; object: Shape }>((tie) => ({
  any: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom(...leaves),
    tie("object"),
    tie("object").map((item) => ({
      Zod: z.array(item.Zod.nullable()),
      Valibot: v.array(v.nullable(item.Valibot)),
      ArkType: item.ArkType.or("null").array(),
      input: fc.array(fc.option(item.input), { maxLength: 2 }),
    })),
  ),
  object: fc
    .uniqueArray(fc.tuple(fc.constantFrom("tenant", "id", "at"), tie("any"), fc.boolean()), {
      selector: ([name]) => name,
      maxLength: 3,
    })
    .map(objectOf),
}));

function reversed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reversed);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).map(([name, part]) => [name, reversed(part)]);
  return Object.fromEntries(entries.toReversed());
}

describe.each(["Zod", "Valibot", "ArkType"] as const)("with %s", (library) => {
  const schemaOf = (shape: Shape): StandardSchema =>
    library === "ArkType" ? shape.ArkType.onDeepUndeclaredKey("delete") : shape[library];
  const samples = shapes.chain((shape) => fc.tuple(fc.constant(shape), shape.input));

  test("a value reads back as the schema's output, and has no undeclared field", async () => {
    const property = fc.property(samples, ([shape, value]) => {
      const schema = schemaOf(shape);
      const bytes = stored(json(schema), value);
      const output = (schema["~standard"].validate(value) as { value: unknown }).value;
      expect(read(json(schema), bytes)).toEqual(output);
      expect(JSON.parse(bytes)).toEqual(JSON.parse(JSON.stringify(output)));
      expect(bytes).not.toContain("secret");
    });
    await fc.assert(property);
  });

  test("of all keys that readers get as equal, exactly one form is accepted", async () => {
    const property = fc.property(samples, ([shape, key]) => {
      const serde = json(schemaOf(shape));
      const storedForm: unknown = JSON.parse(stored(serde, key));
      const bytes = JSON.stringify(storedForm);
      expect(storedKey(serde, storedForm)).toBe(bytes);
      for (const other of [key, reversed(storedForm)]) {
        if (JSON.stringify(other) === bytes) continue;
        expect(() => storedKey(serde, other)).toThrow("exactly as its schema stores it");
      }
    });
    await fc.assert(property);
  });
});

test("the remedy for a refused key keeps its bytes, and a wrapped serde refuses it too", () => {
  const key = { id: 1, tenant: "acme" };
  const serde = json(z.object({ tenant: z.string(), id: z.number() }));
  const wrapped = { ...serde, serialize: (each: typeof key) => serde.serialize(each) };
  for (const each of [serde, wrapped]) {
    expect(() => storedKey(each, key)).toThrow(/it: {"tenant":"acme","id":1}\..*json<Key>\(\)/);
  }
  expect(storedKey(json<typeof key>(), key)).toBe('{"id":1,"tenant":"acme"}');
  expect(stored(serde, key)).toBe(JSON.stringify(key, ["tenant", "id"]));
});

test("a refused key of ArkType shows the form with its defaults last too", () => {
  const serde = json(type({ tenant: "string = 'main'", id: "string" }));
  expect(() => storedKey(serde, { id: "1" })).toThrow(
    /it: {"tenant":"main","id":"1"}\..*such as {"id":"1","tenant":"main"}/,
  );
});

test("the remedy for a refused key of jsonSchema keeps its payload and its schema", () => {
  const registered = (serde: AnySerde) =>
    (JSON.parse(serde.preparation!.local!.schema()) as { schema: string }).schema;
  const trimming = jsonSchema(z.object({ tenant: z.string().trim(), id: z.number() }));
  const strict = jsonSchema(z.strictObject({ tenant: z.string(), id: z.number() }));
  const key = { tenant: " acme", id: 1 };
  for (const [refusing, each] of [
    [trimming, key],
    [strict, { id: 1, tenant: "acme" }],
  ] as const) {
    expect(() => storedKey(refusing, each)).toThrow("the registered schema's text");
    const remedy = jsonSchema(registered(refusing));
    expect(storedKey(remedy, each)).toBe(JSON.stringify(each));
    expect(registered(remedy)).toBe(registered(refusing));
  }
});

test("a mask that the schema cannot read back is refused with advice that keeps it secret", () => {
  const serde = json(z.object({ card: z.string().length(16).transform(mask) }));
  expect(() => stored(serde, { card: "4242424242424242" })).toThrow(
    "If the transform masks, hashes or encrypts, call it before you send",
  );
});

test("an instance without fields is stored where the schema takes anything", () => {
  expect(stored(json(z.object({ meta: z.any() })), { meta: new Box(1) })).toBe('{"meta":{}}');
});

test("an id that is sent as text stays text, so that other readers do not round it", () => {
  const id = "1234567890123456789";
  const serde = json(z.object({ id: z.coerce.bigint(), others: z.array(z.coerce.bigint()) }));
  const bytes = stored(serde, { id, others: [id, BigInt(id)] });
  expect(bytes).toBe(`{"id":"${id}","others":["${id}",${id}]}`);
  expect(read(serde, bytes)).toEqual({ id: BigInt(id), others: [BigInt(id), BigInt(id)] });
  expect(() => storedKey(serde, { id, others: [] })).toThrow("as its schema stores it");
});

test("a model's infinite number is refused instead of becoming null", () => {
  const model = { n: Infinity, toJSON: () => ({ n: Infinity }) };
  const serde = json(v.object({ n: v.nullable(v.number()) }));
  expect(() => stored(serde, model)).toThrow('Infinity at "n" is not a JSON value');
});

test("a codec is stored through its encoder, even if it could read its own output", () => {
  const day = z.codec(z.string(), z.date(), {
    decode: toDate,
    encode: (date) => date.toISOString().slice(0, 10),
  });
  const euros = z.codec(z.int(), z.number(), {
    decode: (cents) => cents / 100,
    encode: (value) => Math.round(value * 100),
  });
  const Sale = z.object({ day, euros, isPaid: z.stringbool() });
  for (const serde of [json(Sale), jsonSchema(Sale)]) {
    const bytes = stored(serde, { day: "2025-01-01", euros: 1999, isPaid: "yes", hash: "secret" });
    expect(bytes).toBe('{"day":"2025-01-01","euros":1999,"isPaid":"true"}');
    expect(read(serde, bytes)).toEqual({ day: toDate("2025-01-01"), euros: 19.99, isPaid: true });
    expect(storedKey(serde, JSON.parse(bytes))).toBe(bytes);
  }
});

describe("a codec", () => {
  // It reads its own output too, so only the bytes show whether it was reversed.
  const loud = z.codec(z.string(), z.string(), {
    decode: (each) => each.toLowerCase(),
    encode: (each) => each.toUpperCase(),
  });
  const endless = (): z.ZodType => z.object({ next: z.lazy(endless).optional(), a: z.string() });
  const Tree = z.object({
    get children() {
      return z.array(z.union([Tree, loud]));
    },
  });

  test.each<[string, z.ZodType, unknown]>([
    ["a default", z.object({ a: loud.default("ab") }), {}],
    ["a record's key", z.record(loud, z.number()), { Ab: 1 }],
    ["a tuple's rest", z.tuple([z.number()], loud.nullable()), [1, "Ab"]],
    ["a catchall", z.object({}).and(z.object({}).catchall(loud)), { a: "Ab" }],
    ["a lazy schema", z.lazy(() => loud).readonly(), "Ab"],
    ["a recursive object", Tree, { children: [{ children: ["Ab"] }] }],
    ["an endless schema", z.tuple([endless(), loud]), [{ a: "" }, "Ab"]],
  ])("is reversed in %s", (_name, schema, value) => {
    expect(stored(json(schema), value)).toContain('"AB"');
  });

  test("is reversed whatever the serde has stored before", () => {
    const serde = json(z.object({ a: loud, b: z.string().transform(mask).optional() }));
    expect(stored(serde, { a: "Ab", b: "1234" })).toBe('{"a":"ab","b":"****1234"}');
    expect(stored(serde, { a: "Ab" })).toBe('{"a":"AB"}');
  });
});

test("a transform that changes its input in place is refused", () => {
  const counter = z.any().transform((each) => Object.assign(each, { n: each.n + 1 }));
  const serde = json(z.object({ counter, version: z.number().default(1) }));
  expect(() => stored(serde, { counter: { n: 1 } })).toThrow("would be read back differently");
});

test("jsonSchema does not store a computed field that its registered schema forbids", () => {
  const Order = z.object({ n: z.number() }).transform((each) => ({ ...each, total: each.n * 2 }));
  expect(stored(json(Order), { n: 1 })).toBe('{"n":1,"total":2}');
  expect(stored(jsonSchema(Order), { n: 1 })).toBe('{"n":1}');
});

class Box {
  readonly #n: unknown;
  constructor(n: unknown) {
    this.#n = n;
  }
  read() {
    return this.#n;
  }
}
const hash = (each: string) => createHash("sha256").update(each).digest("hex");

test.each<[string, z.ZodType, unknown]>([
  ["changes the type", z.object({ n: z.string().transform(Number) }), { n: "5" }],
  ["changes its own output", z.string().transform(hash), "ada"],
  ["renames", z.object({ a: z.string().optional() }).transform(({ a }) => ({ b: a })), { a: "x" }],
  ["throws for its output", z.string().transform((each) => JSON.parse(each)), '"x"'],
  ["returns a Set", z.array(z.string()).transform((all) => new Set(all)), ["a"]],
  ["returns nothing", z.string().transform(() => {}), "a"],
  [
    "hides its input",
    z
      .object({ n: z.unknown() })
      .partial()
      .transform(({ n }) => new Box(n)),
    { n: 1 },
  ],
])("a transform that %s is refused, and can move to the readers", (_name, schema, value) => {
  expect(() => stored(json(schema), value)).toThrow(
    "remove only that transform from the sender's schema",
  );
  const bytes = stored(json(z.input(schema)), value);
  expect(bytes).toBe(JSON.stringify(value));
  expect(read(json(schema), bytes)).toEqual(schema.parse(value));
});

test("a transform that would give each reader another random value is refused", () => {
  const serde = json(z.object({}).transform(() => ({ n: Math.random() })));
  expect(() => stored(serde, {})).toThrow('at "n" would be read back differently');
});

test("a default that is not valid input is refused", () => {
  const serde = json(z.object({ note: z.string().min(1).default("") }));
  expect(() => stored(serde, {})).toThrow(/note: Too small.*a default must be valid input/);
});

test("a transform may return an instance, or read a clock that ticks during a send", () => {
  class Order {
    readonly id: string;
    constructor(id: string) {
      this.id = id;
    }
  }
  const instances = json(z.object({ id: z.string() }).transform(({ id }) => new Order(id)));
  expect(read(instances, stored(instances, { id: "1" }))).toStrictEqual(new Order("1"));
  const times = [1, 2];
  const clocked = json(z.object({}).transform(() => ({ atMs: times.shift() ?? 2 })));
  expect(stored(clocked, {})).toBe('{"atMs":2}');
});

test("a record that holds a schema's input is read through its transforms", () => {
  const Payment = z.object({ card: z.string().transform(mask), n: z.string().transform(Number) });
  expect(read(json(Payment), '{"n":"5","card":"42421234"}')).toEqual({ card: "****1234", n: 5 });
});
