import { isUtf8 } from "node:buffer";
import * as fc from "fast-check";
import { describe, expect, expectTypeOf, onTestFinished, test } from "vitest";
import { z } from "zod";
import { json, type Serde, string } from "../../src/index.ts";
import { contentOf } from "../../src/producer/content.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";

type AnySerde = Serde<never, unknown>;

const write = (serde: AnySerde, value: unknown) =>
  Buffer.from((serde.payload ?? serde).serialize(value as never));
const read = (serde: AnySerde, bytes: Uint8Array) => (serde.payload ?? serde).deserialize(bytes);
const roundTrip = (serde: AnySerde, value: unknown) => read(serde, write(serde, value));

function unlessThrown<T>(action: () => T): T[] {
  try {
    return [action()];
  } catch {
    return [];
  }
}

const text = fc.string({
  unit: fc.constantFrom("a", "é", "😀", "\0", "\ufeff", "\ufffd", "\ud83d", "\ude00"),
  maxLength: 3,
});
const validText = text.map((value) => value.toWellFormed());
const long = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
const leaf = fc.oneof(
  text,
  fc.double(),
  fc.integer(),
  fc.bigInt(),
  long,
  long.map(Number),
  fc.boolean(),
  fc.date(),
  fc.uint8Array(),
  fc.constantFrom(
    Number.NaN,
    Infinity,
    new Map([["a", "b"]]),
    new Set("a"),
    /a/,
    new Error("a"),
    Buffer.of(1),
    [undefined],
    [null],
    Symbol("a"),
    () => 1,
  ),
);
const anything = fc.oneof(
  leaf,
  fc.array(leaf, { maxLength: 2 }),
  fc.dictionary(fc.oneof(text, fc.constantFrom("__proto__", "01")), leaf, { maxKeys: 2 }),
);

/** Makes equal integers equal, whether they are numbers or bigints, and likewise bytes. */
function comparable(value: unknown): unknown {
  if (Number.isSafeInteger(value)) return BigInt(value as number);
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (Array.isArray(value)) return value.map(comparable);
  if (Object.prototype.toString.call(value) !== "[object Object]") return value;
  return { entries: Object.entries(value as object).map(comparable) };
}

/** JSON has a date as text, and an integer as the digits that JavaScript prints. */
function afterJson(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  if (typeof value === "number" && /^-?\d+$/.test(`${value}`)) return BigInt(`${value}`);
  if (Array.isArray(value)) return value.map(afterJson);
  if (Object.prototype.toString.call(value) !== "[object Object]") return value;
  return Object.fromEntries(
    Object.entries(value as object).map(([key, each]) => [key, afterJson(each)]),
  );
}

const avroField = (type: unknown) =>
  avro({ type: "record", name: "R", fields: [{ name: "f", type }] });
const protoField = (type: string, syntax = "proto3") =>
  protobuf(`syntax = "${syntax}";
    import "google/protobuf/struct.proto"; import "google/protobuf/wrappers.proto";
    message M { ${type} f = 1; }`);
const zodField = (f: z.ZodType) => jsonSchema(z.object({ f }));
const finite = fc.oneof(fc.double({ noNaN: true, noDefaultInfinity: true }), long.map(Number));
const jsonValue = fc.oneof(text, finite, fc.jsonValue({ maxDepth: 2 }));
const textMap = fc.dictionary(validText, validText);

describe.each<[string, AnySerde, fc.Arbitrary<unknown>]>([
  ["JSON", json(), jsonValue],
  ["JSON Schema", jsonSchema({}), jsonValue],
  ["z.unknown", json(z.unknown()), textMap],
  ["z.number", zodField(z.number()), finite],
  ["z.array", zodField(z.array(z.unknown())), fc.array(textMap)],
  ["Avro string", avroField("string"), validText],
  ["Avro int", avroField("int"), fc.integer()],
  ["Avro long", avroField("long"), long],
  ["Avro bytes", avroField("bytes"), fc.uint8Array()],
  ["Avro union", avroField(["boolean", "float", "long", "double"]), fc.double()],
  ["Avro array", avroField({ type: "array", items: "double" }), fc.array(fc.double())],
  ["Avro map", avroField({ type: "map", values: "string" }), textMap],
  ["Protobuf string", protoField("string"), validText],
  ["Protobuf bool", protoField("bool"), fc.boolean()],
  ["Protobuf uint32", protoField("uint32"), fc.nat()],
  ["Protobuf int64", protoField("int64"), long],
  ["Protobuf double", protoField("double"), fc.double()],
  ["Protobuf bytes", protoField("bytes"), fc.uint8Array()],
  ["Protobuf list", protoField("repeated string"), fc.array(validText)],
  ["Protobuf map", protoField("map<string, string>"), textMap],
  ["Protobuf integer map", protoField("map<int32, string>"), fc.record({ 7: validText })],
  ["Protobuf wrapper", protoField("google.protobuf.StringValue"), validText],
  ["Protobuf Struct", protoField("google.protobuf.Struct"), textMap],
])("%s", (name, serde, valid) => {
  const expectField = (bytes: Uint8Array, f: unknown) => {
    const expected = comparable(name.startsWith("JSON") ? afterJson(f) : f);
    expect(comparable((read(serde, bytes) as { f: unknown }).f)).toEqual(expected);
  };

  test("round-trips its own values", async () => {
    await fc.assert(fc.property(valid, (f) => expectField(write(serde, { f }), f)));
  });

  test("round-trips any other value, or refuses to write it", async () => {
    const property = fc.property(anything, (f) => {
      for (const bytes of unlessThrown(() => write(serde, { f }))) expectField(bytes, f);
    });
    await fc.assert(property, { numRuns: 200 });
  });
});

test("text is sent exactly if it is well formed, and is refused otherwise", async () => {
  const property = fc.property(text, (value) => {
    const expected = value.isWellFormed() ? [value] : [];
    expect(unlessThrown(() => roundTrip(string, value))).toEqual(expected);
    for (const part of [
      { key: value },
      { value },
      { headers: { value } },
      { headers: { [value]: "" } },
    ]) {
      expect(unlessThrown(() => contentOf("t", { value: null, ...part }))).toHaveLength(
        expected.length,
      );
    }
  });
  await fc.assert(property);
});

test.each<[string, AnySerde, (bytes: number[]) => number[]]>([
  ["string", string, (bytes) => bytes],
  ["JSON", json(), (bytes) => [34, ...bytes, 34]],
  ["Avro", avro("string"), (bytes) => [bytes.length * 2, ...bytes]],
  ["proto2", protoField("optional string", "proto2"), (bytes) => [0, 10, bytes.length, ...bytes]],
  ["proto3", protoField("optional string"), (bytes) => [0, 10, bytes.length, ...bytes]],
])("%s reads UTF-8 exactly, and refuses other bytes", async (_name, serde, frame) => {
  const unit = fc.constantFrom([97], [0xc8], [0x80], [0xef, 0xbb, 0xbf], [0xef, 0xbf, 0xbd]);
  const property = fc.property(fc.array(unit, { maxLength: 3 }), (units) => {
    const bytes = Buffer.from(frame(units.flat()));
    const written = unlessThrown(() => write(serde, read(serde, bytes)));
    expect(written).toEqual(isUtf8(Buffer.from(units.flat())) ? [bytes] : []);
  });
  await fc.assert(property);
});

test("JSON keeps an integer's digits or throws, unless its schema ignores the field", async () => {
  const numbers = zodField(z.number());
  const [exact, ignoring] = [zodField(z.coerce.bigint()), json(z.object({}))];
  const property = fc.property(long, (f) => {
    const bytes = Buffer.from(`{"f":${f}}`);
    for (const value of unlessThrown(() => read(numbers, bytes))) {
      expect(JSON.stringify(value)).toBe(String(bytes));
    }
    expect([read(exact, bytes), write(exact, { f })]).toEqual([{ f }, bytes]);
    expect(ignoring.deserialize(bytes)).toEqual({});
  });
  await fc.assert(property);
  expect(() => json().deserialize(Buffer.from("[1e400]"))).toThrow('1e400 at "0" is too large');
});

test.each<[string, AnySerde]>([
  ["JSON", json()],
  ["a plain JSON Schema", jsonSchema({ properties: { f: { type: "integer" } } })],
])("%s has a bigint for exactly the integers beyond the safe range", async (_name, serde) => {
  const edges = fc.constantFrom(2n ** 53n - 1n, 2n ** 53n, -(2n ** 53n), 10n ** 18n, 10n ** 30n);
  const property = fc.property(fc.oneof(long, edges), (digits) => {
    const bytes = Buffer.from(`{"f":${digits}}`);
    const f = Number.isSafeInteger(Number(digits)) ? Number(digits) : digits;
    expect([read(serde, bytes), write(serde, { f })]).toEqual([{ f }, bytes]);
  });
  await fc.assert(property);
  expect(read(serde, Buffer.from('{"f":1e30}'))).toEqual({ f: 1e30 });
  expect(String(write(serde, { f: { toJSON: () => 2n ** 53n } }))).toBe('{"f":9007199254740992}');
  expect(() => write(serde, { f: 1n })).toThrow(/at "f".*Number\(\)/);
  expect(() => write(serde, { f: 10n ** 400n })).toThrow(/at "f".*Send a string/);
});

test("an application's BigInt.prototype.toJSON cannot round an integer", () => {
  const prototype: { toJSON?: (this: bigint) => number } = Object(BigInt.prototype);
  prototype.toJSON = function () {
    return Number(this);
  };
  onTestFinished(() => void delete prototype.toJSON);
  const bytes = Buffer.from('{"f":9007199254740993}');
  for (const serde of [json(), zodField(z.coerce.bigint())]) {
    expect(String(write(serde, read(serde, bytes)))).toBe(String(bytes));
  }
});

test("a large integer is still validated", () => {
  const bytes = Buffer.from('{"f":9007199254740993}');
  const bounded = jsonSchema({ properties: { f: { maximum: 100 } } });
  expect(() => read(bounded, bytes)).toThrow("must be <= 100");
  expect(() => write(bounded, { f: 2n ** 60n })).toThrow("must be <= 100");
  expect(() => read(zodField(z.number()), bytes)).toThrow('at "f" would be rounded');
});

test("JSON takes class instances and undefined properties, and names what it refuses", () => {
  class Order {
    readonly id = 1;
    readonly note = undefined;
  }
  expect(json().serialize(new Order())).toBe('{"id":1}');
  expect(() => json(z.unknown()).serialize({ a: [new Date()] })).toThrow(
    /Date at "a.0".*z.coerce.date/,
  );
  const circular: unknown[] = [];
  circular.push(circular);
  expect(() => json().serialize(circular)).toThrow("circular");
});

test("a Date is sent where the schema has a time, and nowhere else", () => {
  const f = new Date(86_400_000);
  const withRandomDefault = z.object({ f: z.coerce.date(), id: z.number().default(Math.random) });
  expect(roundTrip(json(withRandomDefault), { f })).toMatchObject({ f });
  expect(() => zodField(z.date())).toThrow("Use z.coerce.date()");
  const millis = avro(["null", { type: "long", logicalType: "timestamp-millis" }]);
  expect(roundTrip(millis, f)).toEqual(f);
  expect(() => write(millis, new Date(Number.NaN))).toThrow("Date");
  const days = avro({ type: "int", logicalType: "date" });
  expect(roundTrip(days, f)).toEqual(f);
  expect(() => write(days, new Date(1))).toThrow("midnight UTC");
  expect(() => write(protoField("M"), { f })).toThrow('"f" of M takes a M object');
});

test("a float may round but not overflow, and a oneof needs a known case", () => {
  expect(roundTrip(avro("float"), 0.1)).toBe(Math.fround(0.1));
  expect(() => write(avro("float"), 1e300)).toThrow("float");
  const choice = protobuf('syntax = "proto3"; message M { oneof o { string a = 1; } }');
  expect(() => write(choice, { o: { case: "b", value: "" } })).toThrow('{ case: "a", value }');
});

test("JSON stores the result of toJSON, and gives received values its type", () => {
  const row = { at: [new Date(0)], price: { toJSON: () => 9.95 } };
  const serde = json<typeof row>();
  const received = serde.deserialize(write(serde, row));
  expectTypeOf(received).toEqualTypeOf<{ at: string[]; price: number }>();
  expect(received).toEqual({ at: ["1970-01-01T00:00:00.000Z"], price: 9.95 });
  expect(() => write(serde, { at: new Date(Number.NaN) })).toThrow('Invalid Date at "at"');
  expect(() => write(serde, { toJSON: () => [Number.NaN] })).toThrow("not a JSON value");
});

test("a serde of the registry refuses to work without a client", () => {
  for (const serde of [avroField("int"), protoField("int32"), zodField(z.number())]) {
    expect(() => serde.serialize({ f: 1 })).toThrow("client.encode");
    expect(() => serde.deserialize(Buffer.of(0, 0, 0, 0, 1, 2))).toThrow("client.decode");
  }
});
