import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, test, vi } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { json, type Serde, type StandardSchema } from "../../src/index.ts";
import { toTypedMessage } from "../../src/integrations/nest/typed-topics.ts";
import { contentOf } from "../../src/producer/content.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";

type AnySerde = Serde<never, unknown>;

const stored = (serde: AnySerde, value: unknown) =>
  contentOf({ name: "t", value: serde }, { value }).value;
const storedKey = (serde: AnySerde, key: unknown) =>
  contentOf({ name: "t", key: serde }, { key, value: null }).key;
const read = (serde: AnySerde, value: unknown) =>
  (serde.payload ?? serde).deserialize(Buffer.from(stored(serde, value)!));

const User = z.object({ id: z.string() });
const User3 = z3.object({ id: z3.string() });
const ValibotUser = v.object({ id: v.string() });
const OpenArkUser = type({ id: "string" });
const ArkUser = OpenArkUser.onUndeclaredKey("delete");
const user = { id: "1" };
const row = { hash: "secret", id: "1" };

const Tree: z.ZodType = z.object({ id: z.string(), next: z.lazy(() => Tree).optional() });
const ValibotTree: v.GenericSchema = v.object({
  id: v.string(),
  next: v.optional(v.lazy(() => ValibotTree)),
});
const ArkTree = type
  .module({ tree: { id: "string", "next?": "tree" } })
  .tree.onDeepUndeclaredKey("delete");
const same = (value: unknown) => value;

/** Each case has a function that builds a value around a user, and schemas for that value. */
const cases: [string, (user: object) => unknown, StandardSchema[]][] = [
  ["an object", same, [User, User3, ValibotUser, ArkUser]],
  [
    "an array",
    (each) => [each, null],
    [
      z.array(User.nullable()),
      z3.array(User3.nullable()),
      v.array(v.nullable(ValibotUser)),
      ArkUser.or("null").array(),
    ],
  ],
  [
    "a tuple",
    (each) => [1, each, each],
    [
      z.tuple([z.number(), User], User),
      v.tupleWithRest([v.number(), ValibotUser], ValibotUser),
      type(["number", ArkUser, "...", ArkUser.array()]),
      type(["number", "...", ArkUser.array(), ArkUser]),
    ],
  ],
  [
    "a record",
    (each) => ({ a: each }),
    [
      z.record(z.string(), User),
      z3.record(User3),
      z.object({}).catchall(User),
      v.record(v.string(), ValibotUser),
      type({ "[string]": ArkUser }),
    ],
  ],
  [
    "a union",
    same,
    [
      z.object({ hash: z.number() }).or(User),
      z3.object({ hash: z3.number() }).or(User3),
      v.union([v.object({ hash: v.number() }), ValibotUser]),
      OpenArkUser.or({ hash: "number" }).onDeepUndeclaredKey("delete"),
    ],
  ],
  [
    "a discriminated union",
    (each) => ({ ...each, is: "a" }),
    [
      z.discriminatedUnion("is", [User.extend({ is: z.literal("a") })]),
      v.variant("is", [v.object({ id: v.string(), is: v.literal("a") })]),
    ],
  ],
  [
    "an intersection",
    (each) => ({ by: { ...each, n: 1 } }),
    [
      z.object({ by: User }).and(z.object({ by: z.object({ n: z.number() }) })),
      v.object({ by: v.intersect([ValibotUser, v.object({ n: v.number() })]) }),
      type({ by: OpenArkUser.and({ n: "number" }) }).onDeepUndeclaredKey("delete"),
    ],
  ],
  [
    "a recursive schema",
    (each) => ({ ...each, next: { ...each, next: each } }),
    [Tree, ValibotTree, ArkTree],
  ],
  [
    "a pipe",
    (each) => ({ ...each, n: 1 }),
    [
      User.extend({ n: z.number() }).pipe(z.any()),
      z.unknown().pipe(User.extend({ n: z.number() })),
      type({ id: "string.trim", n: "number", "+": "delete" }).to({ id: "string", n: "number" }),
    ],
  ],
  [
    "a preprocessed object",
    same,
    [
      z.preprocess(same, User),
      z3.preprocess(same, User3),
      v.pipe(v.unknown(), v.transform(same), ValibotUser),
    ],
  ],
  [
    "a loose object",
    (each) => ({ by: each, other: row }),
    [
      z.looseObject({ by: User }),
      z3.object({ by: User3 }).passthrough(),
      v.looseObject({ by: ValibotUser }),
      type({ by: ArkUser, "[string]": "unknown" }),
    ],
  ],
  [
    "a field of any type",
    (each) => ({ ...each, data: row }),
    [
      User.extend({ data: z.unknown() }),
      v.object({ id: v.string(), data: v.any() }),
      type({ id: "string", data: "object", "+": "delete" }),
    ],
  ],
];

describe.each(cases)("%s", (_name, around, schemas) => {
  test.each(schemas.map((schema) => [json(schema)]))(
    "stores only what is declared (%#)",
    (serde) => {
      const value = around({ ...row });
      expect(stored(serde, value)).toBe(JSON.stringify(around(user)));
      expect(value).toEqual(around(row));
      expect(storedKey(serde, around(user))).toBe(JSON.stringify(around(user)));
      expect(() => storedKey(serde, value)).toThrow(
        `as its schema stores it: ${JSON.stringify(around(user))}.`,
      );
    },
  );
});

test.each<[StandardSchema]>([
  [User.extend({ n: z.number().default(Math.random) })],
  [v.object({ id: v.string(), n: v.optional(v.number(), Math.random) })],
  [type({ id: "string", n: ["number", "=", () => Math.random()], "+": "delete" })],
])("a generated default is stored in place of the undeclared fields (%#)", (schema) => {
  expect(JSON.parse(stored(json(schema), row) as string)).toEqual({
    id: "1",
    n: expect.any(Number),
  });
});

test("a field that a function of the schema renames is stored under its new name", () => {
  const Order = z.object({ discountCents: z.number().default(0) });
  const camelCase = (each: object) =>
    Object.fromEntries(Object.entries(each).map(([name, part]) => [name.replace("_c", "C"), part]));
  const alias = (each: Record<string, unknown>) => ({
    discountCents: each.discountCents ?? each.discount_cents,
  });
  for (const change of [camelCase, alias]) {
    const serde = json(z.preprocess(change, Order));
    expect(stored(serde, { discount_cents: 500, hash: "secret" })).toBe('{"discountCents":500}');
  }
});

test("a function before the schema runs a few times, however wide the row is", () => {
  const pick = vi.fn((each: Record<string, unknown>) => ({ id: each.id }));
  const columns = Array.from({ length: 2_000 }, (_, index) => [`column${index}`, index]);
  const wide = { ...Object.fromEntries(columns), ...user };
  expect(stored(json(z.preprocess(pick, User)), wide)).toBe('{"id":"1"}');
  expect(pick.mock.calls.length).toBeLessThanOrEqual(3);
});

test("a received value can be forwarded with the fields that its transform added", () => {
  const schema = z
    .object({ user_id: z.string().optional(), at: z.coerce.date() })
    .transform((each) => ({ ...each, userId: each.user_id ?? "anonymous" }));
  for (const serde of [json(schema), jsonSchema(schema)]) {
    const received = read(serde, { at: new Date(0), user_id: "1" });
    expect(read(serde, received)).toEqual(received);
  }
});

describe("ArkType, whose output keeps undeclared fields,", () => {
  test.each<[string, StandardSchema]>([
    ["an object", OpenArkUser],
    ['"+": "ignore"', type({ id: "string", "+": "ignore" })],
    ["a union that ArkType reduces", OpenArkUser.or({ id: "string", hash: "string" })],
    ["a morph", OpenArkUser.pipe((each) => ({ ...each, n: 1 }))],
  ])("neither stores nor loses one with %s", (_name, schema) => {
    expect(() => stored(json(schema), row)).toThrow('does not declare the field "hash"');
    expect(read(json(schema), user)).toMatchObject(user);
  });

  test("obeys each choice that the refusal names, and a choice to reject", () => {
    const nested = type({ by: OpenArkUser.array() });
    expect(() => stored(json(nested), { by: [row] })).toThrow('the field "by.0.hash"');
    const deleting = json(nested.onDeepUndeclaredKey("delete"));
    expect(stored(deleting, { by: [row] })).toBe('{"by":[{"id":"1"}]}');
    expect(read(json(type({ id: "string", "[string]": "unknown" })), row)).toEqual(row);
    expect(() => stored(json(type({ id: "string", "+": "reject" })), row)).toThrow("be removed");
  });

  test("reads a stored value of Streams after a field has left the schema", () => {
    expect(jsonSchema(OpenArkUser).serializeStored!(row)).toBe(JSON.stringify(row));
  });
});

const parsedDate = z.string().transform((text) => new Date(text));

test.each<[StandardSchema]>([
  [User.extend({ at: parsedDate.default(() => new Date(0)) })],
  [type({ id: "string", at: "string.date.parse = '1970-01-01'", "+": "delete" })],
])("a wide row gets a default that its schema accepts only as JSON (%#)", (schema) => {
  expect(stored(json(schema), row)).toBe(stored(json(schema), user));
});

test("a Valibot tuple does not store the items that it ignores", () => {
  expect(stored(json(v.tuple([v.string()])), ["1", "secret", "secret"])).toBe('["1"]');
});

test.each<[StandardSchema]>([[User], [ValibotUser], [ArkUser]])(
  "instances and the results of toJSON lose their undeclared fields (%#)",
  (schema) => {
    class Entity {
      id = "1";
      hash = "secret";
      connection = new Map([["self", this]]);
    }
    const model = Object.assign(new Entity(), { toJSON: () => row });
    for (const value of [
      new Entity(),
      model,
      { ...user, toJSON: () => row },
      JSON.parse('{"__proto__":1,"id":"1"}'),
    ]) {
      expect(stored(json(schema), value)).toBe('{"id":"1"}');
    }
  },
);

test("a declared getter is stored in place of the field behind it", () => {
  class Entity {
    _by = row;
    get by() {
      return this._by;
    }
  }
  expect(stored(json(z.object({ by: User })), new Entity())).toBe('{"by":{"id":"1"}}');
  const withDefault = z.object({ by: User, n: z.number().default(1) });
  expect(stored(json(withDefault), new Entity())).toBe('{"by":{"id":"1"},"n":1}');
});

test("a function that renames every field does not hide the undeclared ones", () => {
  const lowerCase = (each: object) =>
    Object.fromEntries(Object.entries(each).map(([name, part]) => [name.toLowerCase(), part]));
  expect(stored(json(z.preprocess(lowerCase, User)), { HASH: "secret", ID: "1" })).not.toMatch(
    /secret/,
  );
  expect(read(json(z.preprocess(lowerCase, User)), { HASH: "secret", ID: "1" })).toEqual(user);
});

test.each<[StandardSchema]>([
  [z.array(z.object({ card: z.string() }))],
  [z.array(z.looseObject({}))],
  [v.array(v.object({ card: v.string() }))],
  [type({ card: "string" }).array()],
  [z.unknown()],
])("a field that a model's toJSON masks stays masked (%#)", (schema) => {
  class Model {
    card = "4242424242424242";
    toJSON() {
      return { card: this.card.slice(-4) };
    }
  }
  expect(stored(json(schema), [new Model()])).toBe('[{"card":"4242"}]');
});

test("jsonSchema obeys a model's toJSON too, but does not let it change a key", () => {
  const serde = jsonSchema(z.object({ id: z.string(), hash: z.string().optional() }));
  const masking = { id: "4242", toJSON: () => ({ id: "**42" }) };
  expect(stored(serde, masking)).toBe('{"id":"**42"}');
  expect(() => stored(serde, { ...masking, hash: "secret" })).toThrow("toJSON omits it");
  expect(() => storedKey(serde, masking)).toThrow("as its schema stores it");
});

test.each<[StandardSchema]>([
  [User.partial()],
  [z.object({ id: z.string().default("generated") })],
  [v.partial(ValibotUser)],
])("a getter that toJSON omits is neither lost nor stored unasked (%#)", (schema) => {
  class Document {
    get id() {
      return "1";
    }
    toJSON() {
      return { _id: "1" };
    }
  }
  const document = new Document();
  expect(() => stored(json(schema), document)).toThrow('field "id", but its object');
  expect(stored(json(schema), { ...document.toJSON(), id: document.id })).toBe('{"id":"1"}');
});

test("a toJSON that omits a required field, and an asynchronous schema, are refused", () => {
  const model = { ...row, toJSON: () => ({ hash: "secret" }) };
  expect(() => stored(json(User), model)).toThrow("toJSON omits it");
  expect(() => stored(json(User.refine(async () => true)), row)).toThrow("asynchronously");
});

const fields = [
  { name: "id", type: "string" },
  { name: "discountCents", type: "int", default: 0 },
];
const Order = User.extend({ discountCents: z.number().default(0) });
const ArkOrder = type({ id: "string", "discountCents?": "number | undefined", "+": "delete" });
const properties = { id: { type: "string" }, discountCents: { type: "integer" } };
const list = { type: "array", items: ["null", { type: "record", name: "Order", fields }] };

describe.each<[string, AnySerde]>([
  ["Zod", json(z.object({ orders: z.array(Order) }))],
  [
    "Valibot",
    json(
      v.object({
        orders: v.array(v.object({ id: v.string(), discountCents: v.optional(v.number()) })),
      }),
    ),
  ],
  ["ArkType", json(type({ orders: ArkOrder.array() }))],
  ["jsonSchema with Zod", jsonSchema(z.object({ orders: z.array(Order) }))],
  ["jsonSchema with ArkType", jsonSchema(type({ orders: ArkOrder.array() }))],
  [
    "a plain JSON Schema",
    jsonSchema({
      properties: { orders: { items: { allOf: [{ $ref: "#/definitions/order" }] } } },
      definitions: { order: { properties } },
    }),
  ],
  [
    "Avro",
    avro<object>({ type: "record", name: "Cart", fields: [{ name: "orders", type: list }] }),
  ],
  [
    "Protobuf",
    protobuf(
      `syntax = "proto3"; message Cart { repeated Order orders = 1; }
       message Order { string id = 1; int32 discount_cents = 2; }`,
    ),
  ],
])("%s", (_name, serde) => {
  test.each(["discount_cents", "DiscountCents", "discount-cents", "DISCOUNT_CENTS"])(
    "refuses %s in place of discountCents",
    (name) => {
      expect(() => stored(serde, { orders: [{ id: "1", [name]: 500 }] })).toThrow(
        new RegExp(`${name}".* must be set as discountCents`),
      );
    },
  );

  test("takes another spelling beside the field or without a value, and other fields", () => {
    const orders = [
      { ...row, discount_cents: 1, discountCents: 5 },
      { ...row, discount_cents: undefined },
    ];
    expect(read(serde, { orders })).toMatchObject({ orders: [{ discountCents: 5 }, user] });
  });

  test("takes a mapped NULL column, and a name with a leading underscore", () => {
    const orders = [
      { ...user, discount_cents: null, discountCents: undefined },
      Object.freeze({ ...user, _discountCents: 1, __discount_cents: 2 }),
    ];
    expect(read(serde, { orders })).toMatchObject({ orders: [user, user] });
  });
});

test("a misspelled column is refused in a model too, and if a refinement clones the value", () => {
  const model = { toJSON: () => ({ id: "1", discount_cents: 500 }), id: "1" };
  const cloning = Order.extend({ data: z.unknown().refine((each) => structuredClone(each)) });
  for (const [schema, value] of [
    [Order, model],
    [cloning, { ...model.toJSON(), data: {} }],
  ] as const) {
    expect(() => stored(json(schema), value)).toThrow("must be set as discountCents");
  }
});

test("a field is not misspelled because an option that does not fit has its spelling", () => {
  const [first, second] = [Order.extend({ is: z.literal(1) }), User.extend({ is: z.literal(2) })];
  const serde = json(z.array(first.or(second)));
  expect(stored(serde, [{ id: "1", is: 2, discount_cents: 5 }])).toBe('[{"id":"1","is":2}]');
  expect(() => stored(serde, [{ id: "1", is: 1, discount_cents: 5 }])).toThrow("must be set as");
});

test("a misspelled field is found beside another option's, and behind a codec", () => {
  const other = z.object({ is: z.literal(1), userId: z.string() });
  const renaming = z.codec(Order.partial(), z.object({ cents: z.number().optional() }), {
    decode: ({ discountCents }) => ({ cents: discountCents }),
    encode: ({ cents }) => ({ discountCents: cents }),
  });
  const value = { id: "1", is: 2, user_id: "1", discount_cents: 5 };
  for (const schema of [other.or(Order.extend({ is: z.literal(2) })), renaming]) {
    expect(() => stored(json(schema), value)).toThrow("must be set as discountCents");
  }
});

test("a spelling that another part of the schema declares is not refused", () => {
  const value = { id: "1", discount_cents: 5 };
  const Legacy = z.object({ discount_cents: z.number() });
  const legacy = {
    type: "record",
    name: "Legacy",
    fields: [
      { name: "discount_cents", type: "int" },
      { name: "n", type: "int" },
    ],
  };
  const modern = {
    type: "record",
    name: "Order",
    fields: [...fields, { name: "n", type: "string" }],
  };
  for (const serde of [
    json(Order.and(Legacy)),
    jsonSchema(Order.and(Legacy)),
    json(Order.loose()),
    jsonSchema({ properties, additionalProperties: true }),
    avro<object>([modern, legacy]),
  ]) {
    expect(read(serde, { ...value, n: 1 })).toMatchObject({ discount_cents: 5 });
  }
});

test("jsonSchema keeps the bytes of a key, or refuses it", () => {
  const key = { hash: "secret", discountCents: 1, id: "1" };
  expect(storedKey(jsonSchema(Order), key)).toBe('{"id":"1","discountCents":1}');
  expect(storedKey(jsonSchema({ properties }), key)).toBe(JSON.stringify(key));
  expect(() => storedKey(jsonSchema(ArkOrder), key)).toThrow("as its schema stores it");
  const both = jsonSchema(User.and(z.object({ discountCents: z.number() })));
  expect(storedKey(both, key)).toBe('{"discountCents":1,"id":"1"}');
});

describe("a Nest payload with the fields of a message", () => {
  const Reading = z.object({ value: z.number().nullable(), timestamp: z.number() });
  const reading = { value: 0, timestamp: 7 };
  const proto = protobuf('syntax = "proto3"; message R { double value = 1; int32 timestamp = 2; }');
  const priced = protobuf(
    'syntax = "proto3"; message P { M value = 1; } message M { int32 cents = 1; }',
  );
  const Setting = z.object({ key: z.string(), value: z.string().nullable() });

  test.each<[AnySerde, object]>([
    [json(Reading), reading],
    [json(Reading), { value: null, timestamp: 7 }],
    [json(Reading.loose()), reading],
    [json(Reading.partial()), reading],
    [json(Reading.transform((each) => ({ ...each, unit: "celsius" }))), reading],
    [json(Setting), { key: "a", value: "b" }],
    [proto, reading],
    [priced, { value: { cents: 5 } }],
  ])("is the value if its schema accepts it (%#)", (value, payload) => {
    const message = toTypedMessage({ name: "t", value }, payload);
    expect(message.value).toBe(payload);
    expect(message.timestamp).toBeUndefined();
  });

  test.each<[AnySerde, unknown]>([
    [json(Reading), reading],
    [json(Setting), null],
    [json(), reading],
    [json(z.object({ key: z.string(), value: z.unknown() })), { key: "b", value: 1 }],
    [json(User.partial()), user],
    [json(User.partial()), { id: 1 }],
    [json(User.partial().loose()), { id: 1 }],
    [proto, reading],
    [proto, {}],
    [priced, { value: { cents: 5 } }],
  ])("is the message otherwise, also with an invalid value or a tombstone (%#)", (serde, value) => {
    const message = toTypedMessage({ name: "t", value: serde }, { key: "a", value });
    expect(message).toMatchObject({ key: "a", value });
  });

  test.each<[AnySerde, object]>([
    [json(z.object({ key: z.string(), n: z.number().optional() })), { key: "a", value: { n: "" } }],
    [json(z.object({ value: z.number() })), { key: "a", value: 5 }],
  ])("is not a value that would lose its key or value (%#)", (value, data) => {
    expect(toTypedMessage({ name: "t", value }, data)).toMatchObject(data);
  });
});
