import { avroValueReader, parseAvro } from "@sordini/schemas/avro/values";
import { describe, expect, expectTypeOf, test } from "vitest";
import { z } from "zod";
import type { Serde } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";

const Address = {
  type: "record",
  name: "Address",
  namespace: "shop",
  fields: [{ name: "city", type: "string" }],
} as const;

const Order = {
  type: "record",
  name: "Order",
  fields: [
    { name: "id", type: { type: "long", logicalType: "timestamp-micros" } },
    { name: "state", type: { type: "enum", name: "State", symbols: ["NEW", "PAID"] } },
    { name: "history", type: { type: "array", items: "State" }, default: [] },
    { name: "prices", type: { type: "map", values: "double" } },
    { name: "address", type: "shop.Address" },
    { name: "parent", type: ["null", "Order"], default: null },
  ],
} as const;

type Received<S> = S extends Serde<never, infer Value> ? Value : never;

describe("avro", () => {
  const orders = avro(Order, { references: [{ name: "shop.Address", schema: Address }] });
  const order = { id: 1, state: "NEW", prices: { a: 1.5 }, address: { city: "Oslo" } } as const;

  test("infers its types from the schema and its references", () => {
    type Value = Received<typeof orders>;
    expectTypeOf<Value["id"]>().toEqualTypeOf<bigint>();
    expectTypeOf<Value["history"]>().toEqualTypeOf<("NEW" | "PAID")[]>();
    expectTypeOf<Value["prices"]>().toEqualTypeOf<Record<string, number>>();
    expectTypeOf<Value["address"]>().toEqualTypeOf<{ city: string }>();
    expectTypeOf<NonNullable<Value["parent"]>["state"]>().toEqualTypeOf<"NEW" | "PAID">();
    expectTypeOf(avro("string")).toEqualTypeOf<Serde<string>>();
    expectTypeOf(avro(JSON.stringify(Address))).toEqualTypeOf<Serde<unknown>>();
    expectTypeOf(avro<{ city: string }>(Address)).toEqualTypeOf<Serde<{ city: string }>>();
    // @ts-expect-error The symbol does not exist.
    expect(() => orders.payload!.serialize({ ...order, state: "LOST" })).toThrow(
      'at field "state": expected one of NEW, PAID, but got "LOST"',
    );
    // @ts-expect-error A field without a default is required.
    expect(() => orders.payload!.serialize({ ...order, address: {} })).toThrow('"address.city"');
  });

  test("has unknown values if the schema lacks `as const`", () => {
    const loose = { type: "record", name: "Loose", fields: [{ name: "id", type: "int" }] };
    expectTypeOf(avro(loose)).toEqualTypeOf<Serde<unknown>>();
  });

  test("fills in defaults, and keeps longs exact", () => {
    const bytes = orders.payload!.serialize({ ...order, id: 2n ** 63n - 1n, parent: order });
    const parent = { ...order, id: 1n, history: [], parent: null };
    expect(orders.payload!.deserialize(bytes as Uint8Array)).toEqual({
      ...parent,
      id: 2n ** 63n - 1n,
      parent,
    });
    expect(() => orders.payload!.serialize({ ...order, id: 2 ** 53 })).toThrow("a safe integer");
  });

  test("tells the records of a union apart by $typeName", () => {
    const events = avro([Address, { ...Address, name: "Branch" }]);
    const bytes = events.payload!.serialize({ $typeName: "shop.Branch", city: "Oslo" });
    expect(events.payload!.deserialize(bytes as Uint8Array).$typeName).toBe("shop.Branch");
  });

  test("refuses an invalid schema or option at once", () => {
    expect(() => avro(Order)).toThrow('the type "shop.Address" is unknown');
    expect(() => avro("string", { autoregister: false } as object)).toThrow("autoRegister");
  });
});

describe("protobuf", () => {
  const scans = protobuf(`syntax = "proto3";
    import "google/protobuf/struct.proto";
    message Scan {
      string depot_name = 1;
      repeated Scan earlier = 2;
      map<string, Scan> related = 3;
      oneof result { string signed_by = 4; Scan retry = 5; }
      google.protobuf.Struct extra = 6;
    }`);
  const misnamed = { depot_name: "Oslo" };

  test.each([
    misnamed,
    { earlier: [misnamed] },
    { related: { a: misnamed } },
    { result: { case: "retry", value: misnamed } },
  ])("refuses a field under its .proto name instead of dropping it: %j", (value) => {
    expect(() => scans.payload!.serialize(value)).toThrow(
      '"depot_name" of Scan must be set as depotName',
    );
  });

  test("refuses a field outside of its oneof instead of dropping it", () => {
    expect(() => scans.payload!.serialize({ signedBy: "Ann" })).toThrow(
      'result: { case: "signedBy", value }',
    );
  });

  test("accepts the names of protobuf-es, and any names in a Struct", () => {
    const result = { case: "signedBy", value: "Ann" };
    const extra = { fields: { a: { string_value: "b" } } };
    const value = { depotName: "Oslo", earlier: [{ result }], extra };
    expect(scans.payload!.deserialize(scans.payload!.serialize(value) as Uint8Array)).toMatchObject(
      value,
    );
  });
});

describe("times in Avro", () => {
  const millis = { type: "long", logicalType: "timestamp-millis" } as const;
  const micros = { type: "long", logicalType: "timestamp-micros" } as const;
  const typeOf = (schema: unknown) =>
    parseAvro({ schemaType: "AVRO", schema: JSON.stringify(schema), dependencies: [] }).type;
  const read = (value: bigint, { writer, reader }: { writer: unknown; reader: unknown }) =>
    avroValueReader({ writer: typeOf(writer), reader: typeOf(reader) })(
      avro("long").payload!.serialize(value) as Uint8Array,
    );

  test("a type takes a Date only if it returns one", () => {
    expectTypeOf(avro(millis)).toEqualTypeOf<Serde<Date | number | bigint, Date>>();
    // @ts-expect-error A Date cannot hold the microseconds of other producers.
    expect(() => avro(micros).payload!.serialize(new Date())).toThrow(
      "timestamp-millis take a Date",
    );
  });

  test("another unit is converted exactly, or refused", () => {
    expect(read(5n, { writer: "long", reader: millis })).toEqual(new Date(5));
    expect(read(5n, { writer: millis, reader: micros })).toBe(5_000n);
    expect(read(-5_000n, { writer: micros, reader: millis })).toEqual(new Date(-5));
    expect(() => read(5_001n, { writer: micros, reader: millis })).toThrow("exactly");
  });

  test("a time beyond the range of a Date is refused, unless its field is skipped", () => {
    const never = 2n ** 63n - 1n;
    const writer = { type: "record", name: "R", fields: [{ name: "at", type: millis }] };
    expect(() => avro(millis).payload!.serialize(never)).toThrow("a valid Date");
    expect(() => read(never, { writer, reader: writer })).toThrow("range of a Date");
    expect(read(never, { writer, reader: { ...writer, fields: [] } })).toEqual({});
  });
});

describe("jsonSchema", () => {
  test("takes its types from a Standard Schema, or from its type argument", () => {
    const lengths = jsonSchema(z.string().transform((text) => text.length));
    expectTypeOf(lengths).toEqualTypeOf<Serde<string, number>>();
    const numbers = jsonSchema<number>({ type: "number" });
    expectTypeOf(numbers).toEqualTypeOf<Serde<number>>();
    expect(lengths.payload!.deserialize(Buffer.from('"four"'))).toBe(4);
    expect(() => numbers.payload!.serialize("1" as never)).toThrow("must be number");
    expect(() => numbers.payload!.deserialize(Buffer.from("[]"))).toThrow("must be number");
  });

  test("refuses a schema that JSON Schema cannot describe", () => {
    expect(() => jsonSchema(z.bigint())).toThrow("cannot be converted to JSON Schema");
  });
});

test("a schema's text may begin with a byte order mark, as `readFileSync` returns it", () => {
  const address = { name: "shop.Address", schema: `\uFEFF${JSON.stringify(Address)}` };
  const serdes: Serde<{ city: string }, unknown>[] = [
    avro<{ city: string }>('\uFEFF"shop.Address"', { references: [address] }),
    jsonSchema('\uFEFF{"type":"object"}'),
    protobuf('\uFEFFsyntax = "proto3"; message Address { string city = 1; }'),
  ];
  for (const { payload } of serdes) {
    const bytes = payload!.serialize({ city: "Zürich" });
    expect(payload!.deserialize(Buffer.from(bytes))).toMatchObject({ city: "Zürich" });
  }
});
