import avsc from "avsc";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { avroFromValue, avroValueReader, parseAvro } from "../src/avro/values.ts";

function typeOf(schema: unknown) {
  return parseAvro({ schemaType: "AVRO", schema: JSON.stringify(schema), dependencies: [] }).type;
}

function convert(value: unknown, writer: unknown, reader = writer): unknown {
  const read = avroValueReader({ reader: typeOf(reader), writer: typeOf(writer) });
  return read(avroFromValue(typeOf(writer), value));
}

function record(name: string, fields: Record<string, unknown>) {
  const list = Object.entries(fields).map(([field, type]) => ({ name: field, type }));
  return { type: "record", name, fields: list };
}

test("values have the same bytes as in avsc, and survive a round trip", async () => {
  const schema = record("All", {
    count: "int",
    total: "long",
    ratio: "double",
    flags: { type: "array", items: "boolean" },
    notes: { type: "map", values: ["null", "string"] },
  });
  const values = fc.record({
    count: fc.integer(),
    total: fc.integer({ min: -(2 ** 51), max: 2 ** 51 }),
    ratio: fc.double({ noNaN: true }),
    flags: fc.array(fc.boolean()),
    notes: fc.dictionary(fc.stringMatching(/^[a-c]+$/), fc.option(fc.string({ unit: "grapheme" }))),
  });
  const other = avsc.Type.forSchema(schema as avsc.Schema);
  await fc.assert(
    fc.property(values, (value) => {
      expect(Buffer.from(avroFromValue(typeOf(schema), value))).toEqual(other.toBuffer(value));
      expect(convert(value, schema)).toEqual({ ...value, total: BigInt(value.total) });
    }),
  );
});

test("every long is exact", async () => {
  const longs = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
  await fc.assert(fc.property(longs, (value) => convert(value, "long") === value));
});

test("a union prefers the branch that keeps the value", () => {
  const shapes = [record("A", { a: "int" }), record("B", { a: "int", b: "int" })];
  expect(convert({ a: 1, b: 2 }, shapes)).toEqual({ $typeName: "B", a: 1, b: 2 });
  const withDefault = { ...record("C", {}), fields: [{ name: "c", type: "int", default: 0 }] };
  expect(convert({}, [withDefault, record("D", {})])).toEqual({ $typeName: "D" });
  expect(convert(0.1, ["float", "double"])).toBe(0.1);
  expect(convert(1, ["long", "double"])).toBe(1);
});

test("a value that fits several records of a union must name one of them", () => {
  const events = [record("shop.Created", { id: "int" }), record("shop.Deleted", { id: "int" })];
  expect(() => convert({ id: 1 }, events)).toThrow("fits both shop.Created and shop.Deleted");
  const deleted = { $typeName: "shop.Deleted", id: 1 };
  expect(convert(deleted, events)).toEqual(deleted);
  expect(convert({ id: 1 }, events[1], events)).toEqual(deleted);
  expect(convert(deleted, ["null", events[1]])).toEqual({ id: 1 });
});

test("a field that is named like a property of all objects gets its default", () => {
  const fields = [{ name: "constructor", type: "string", default: "none" }];
  const car = convert({}, { type: "record", name: "Car", fields }) as object;
  expect(Object.entries(car)).toEqual([["constructor", "none"]]);
});

test("fields that take no space count towards the limit of values", () => {
  const names = Array.from({ length: 100 }, (_, index) => [`f${index}`, "null"]);
  const type = typeOf({ type: "array", items: record("R", Object.fromEntries(names)) });
  const payload = Uint8Array.of(...avroFromValue(typeOf("int"), 20_000), 0);
  const read = avroValueReader({ reader: type, writer: type });
  expect(() => void read(payload)).toThrow("too many");
});

test("resolution promotes, renames and skips fields, and uses defaults", () => {
  const state = { type: "enum", name: "State", symbols: ["NEW", "LOST"] };
  const writer = record("old.Order", { gone: { type: "array", items: "string" }, n: "int", state });
  const fields = [
    { name: "count", aliases: ["n"], type: ["null", "long"] },
    { name: "state", type: { ...state, symbols: ["OTHER", "NEW"], default: "OTHER" } },
    { name: "tag", type: "bytes", default: "\u00ff" },
  ];
  const value = { gone: ["x"], n: 3, state: "LOST" };
  const expected = { count: 3n, state: "OTHER", tag: Uint8Array.of(255) };
  expect(convert(value, writer, { type: "record", name: "Order", fields })).toEqual(expected);
});

test("a mismatch fails only the values that have it", () => {
  expect(convert("a", ["null", "string"], "string")).toBe("a");
  expect(() => convert(null, ["null", "string"], "string")).toThrow("cannot read the writer's");
});

test("hostile data neither reaches a prototype nor exhausts the memory", () => {
  const value: unknown = JSON.parse('{"__proto__":{"admin":1}}');
  const map = { type: "map", values: "int" };
  const named = { type: "record", name: "R", fields: [{ name: "__proto__", type: map }] };
  for (const schema of [named, { type: "map", values: map }]) {
    expect(Object.keys(convert(value, schema) as object)).toEqual(["__proto__"]);
  }
  const nulls = typeOf({ type: "array", items: "null" });
  const payload = avroFromValue(typeOf("long"), 2n ** 40n);
  expect(() => avroValueReader({ reader: nulls, writer: nulls })(payload)).toThrow("too many");
});

const decimal = { type: "bytes", logicalType: "decimal", precision: 5, scale: 2 };
const fixedDecimal = { ...decimal, type: "fixed", name: "Price", size: 2 };

test.each<[unknown, unknown, string, unknown]>([
  [decimal, "19.99", "0407cf", "19.99"],
  [decimal, "1.280", "040080", "1.28"],
  [decimal, Uint8Array.of(7, 207), "0407cf", "19.99"],
  [fixedDecimal, "-1", "ff9c", "-1.00"],
  [["null", decimal], "0", "020200", "0.00"],
  [[decimal, "string"], "1", "020231", "1"],
  [[fixedDecimal, "bytes"], Uint8Array.of(0, 1), "02040001", Uint8Array.of(0, 1)],
  [{ ...decimal, scale: 6 }, Uint8Array.of(1), "0201", Uint8Array.of(1)],
])("the decimal %j encodes %j as %s", (...[schema, sent, hex, received]) => {
  expect(Buffer.from(avroFromValue(typeOf(schema), sent)).toString("hex")).toBe(hex);
  expect(convert(sent, schema)).toEqual(received);
});

test.each<[unknown, unknown]>([
  [decimal, "0.001"],
  [decimal, "1000"],
  [decimal, ""],
  [["null", decimal], 19.99],
  [fixedDecimal, "327.68"],
])("the decimal %j refuses %j", (price, value) => {
  expect(() => convert({ price: value }, record("Item", { price }))).toThrow(
    /field "price": .*a decimal string of up to 5 digits, 2 after the point/,
  );
});

test("a key with a padded decimal is refused, because it would get other bytes", () => {
  const type = typeOf(record("Key", { id: decimal }));
  const read = (hex: string, isLossless: boolean) =>
    avroValueReader({ reader: type, writer: type, isLossless })(Buffer.from(hex, "hex"));
  expect([read("0201", true), read("040001", false)]).toEqual([{ id: "0.01" }, { id: "0.01" }]);
  expect(() => read("040001", true)).toThrow(/field "id".*without its logicalType/);
});

test.each<[string, unknown, unknown]>([
  ["string", decimal, "19.99"],
  ["bytes", decimal, new Uint8Array(1_001)],
  ["long", { type: "long", logicalType: "timestamp-millis" }, 2n ** 60n],
])("a value of %s that cannot become a %j names its field", (writer, reader, b) => {
  const nested = (type: unknown) => record("Outer", { a: record("Inner", { b: type }) });
  expect(() => convert({ a: { b } }, nested(writer), nested(reader))).toThrow('field "a.b"');
});

test.each<[unknown, string, string]>([
  [["string", decimal], "0008312e3530", "02040096"],
  [[decimal, "string"], "00040096", "0208312e3530"],
  [[fixedDecimal, decimal], "000096", "02040096"],
])("two keys of the union %j never become one", (id, first, second) => {
  const type = typeOf(record("Key", { id }));
  const read = (hex: string, isLossless: boolean) =>
    avroValueReader({ reader: type, writer: type, isLossless })(Buffer.from(hex, "hex"));
  expect([read(first, true), read(second, false)]).toEqual([{ id: "1.50" }, { id: "1.50" }]);
  expect(() => read(second, true)).toThrow(/field "id".*without its logicalType/);
});

test("a decimal's bytes are not read as text, but a union of both reads them", () => {
  const price = { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 };
  const readAs = (type: unknown) =>
    convert({ price: "1.00" }, record("Order", { price }), record("Order", { price: type }));
  expect(() => readAs("string")).toThrow(/"price".*written as a decimal/);
  expect(readAs(["string", price])).toEqual({ price: "1.00" });
});
