// Values for which reused buffers, cached results or skipped work could go wrong.
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { json, type Serde } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";

const payloadOf = (serde: unknown) => (serde as { payload: Serde<unknown> }).payload;
const hexOf = (bytes: Uint8Array | string) => Buffer.from(bytes).toString("hex");
const large = 2n ** 60n + 1n;

describe("Avro", () => {
  const fields = [
    { name: "id", type: "string" },
    { name: "userId", type: "int", default: 0 },
  ];
  const serde = payloadOf(avro({ type: "record", name: "R", fields }));

  test.each([1, 100, 10_000])("a payload of %i characters has its own memory", (length) => {
    const payload = serde.serialize({ id: "a".repeat(length) }) as Uint8Array;
    const before = hexOf(payload);
    serde.serialize({ id: "b".repeat(length) });
    expect(hexOf(payload)).toBe(before);
    expect(payload.buffer.byteLength).toBe(payload.length);
  });

  test("a getter may encode another value", () => {
    const value = {
      id: "a",
      get userId() {
        return serde.serialize({ id: "other" }).length;
      },
    };
    expect(hexOf(serde.serialize(value))).toBe("02610e");
  });

  test("a refused value leaves nothing behind for the next one", () => {
    expect(() => serde.serialize({ id: "a", userId: "1" })).toThrow("32-bit integer");
    expect(() => serde.serialize({ id: "a", user_id: 1 })).toThrow("must be set as userId");
    expect(hexOf(serde.serialize({ id: "b" }))).toBe("026200");
  });

  test("a long has at most 64 bits", () => {
    const long = payloadOf(avro("long"));
    const read = (last: string) => long.deserialize(Buffer.from("ff".repeat(9) + last, "hex"));
    expect(read("01")).toBe(-(2n ** 63n));
    expect(() => read("02")).toThrow("at byte 10: a number has more than 64 bits");
    expect(() => read("")).toThrow("at byte 9: it ends too early");
  });

  test("a branch that fails does not count towards the depth limit", () => {
    const recordOf = (name: string, type: unknown) => ({
      type: "record",
      name,
      fields: [{ name: "a", type: { type: "map", values: { type: "array", items: type } } }],
    });
    const items = [recordOf("Numbers", "int"), recordOf("Words", "string")];
    const list = payloadOf(avro({ type: "array", items }));
    const values = Array.from({ length: 1_001 }, () => ({ a: { b: ["x"] } }));
    expect(list.deserialize(Buffer.from(list.serialize(values)))).toHaveLength(1_001);
  });
});

test("Protobuf checks the message type of each record", () => {
  const serde = payloadOf(protobuf('syntax = "proto3"; message A { int32 n = 1; } message B {}'));
  const read = (hex: string) => serde.deserialize(Buffer.from(hex, "hex"));
  // Records of kafkajs's registry client have no index path.
  for (const hex of ["000801", "0801", "02000801", "000801"]) {
    expect(read(hex)).toMatchObject({ n: 1 });
    expect(() => read("0202")).toThrow("the record has a B");
  }
});

describe("a large integer in JSON", () => {
  const read = (text: string, serde: Serde<unknown> = json()) =>
    serde.deserialize(Buffer.from(text));

  test.each<[string, string, unknown]>([
    ["next to one that rounds alike", `[${large},${large + 1n}]`, [large, large + 1n]],
    ["at the top level", ` -${large}`, -large],
    ["in a string", `["\\\\","\\"${large}",${large}]`, ["\\", `"${large}`, large]],
    ["under an escaped key", `{"\\u0061":${large}}`, { a: large }],
    ["under keys that objects sort", `{"b":${large},"1":${-large}}`, { b: large, 1: -large }],
    ["under a repeated key", `{"a":${large + 1n},"a":${large}}`, { a: large }],
    ["replaced by a float", `{"a":${large},"a":1.152921504606847e18}`, { a: 2 ** 60 }],
    ["in a replaced object", `{"a":{"b":[1e999]},"a":null,"c":${large}}`, { a: null, c: large }],
    ["under __proto__", `{"__proto__":${large}}`, { ["__proto__"]: large }],
  ])("is read %s", (_, text, expected) => {
    expect(read(text)).toEqual(expected);
  });

  test("reaches a schema that refuses bigints as a number", () => {
    const text = '{"a":100000000000000000000}';
    expect(read(text, json(z.object({ a: z.number() })))).toEqual({ a: 1e20 });
    const document = payloadOf(jsonSchema({ properties: { a: { type: "integer" } } }));
    expect(read(text, document)).toEqual({ a: 10n ** 20n });
    expect(() => read('{"a":1e999}', document)).toThrow('1e999 at "a" is too large');
  });

  test("is written from the result of toJSON, which is called with its key, and only once", () => {
    const inner = { id: large, toJSON: undefined as unknown };
    const value = { a: { toJSON: (key = "") => ({ key, inner, text: json().serialize(large) }) } };
    expect(json().serialize(value)).toBe(
      `{"a":{"key":"a","inner":{"id":${large}},"text":"${large}"}}`,
    );
    expect(inner.id).toBe(large);
    const twice = { toJSON: () => ({ toJSON: () => large, n: 1 }) };
    expect(json().serialize([twice])).toBe('[{"n":1}]');
  });

  test.each([
    [Number, `[${large}]`],
    [String, `["${large}"]`],
  ])("is written exactly with a BigInt.prototype.toJSON (%#)", (convert, expected) => {
    const toJSON = function (this: bigint) {
      return convert(this);
    };
    Reflect.set(BigInt.prototype, "toJSON", toJSON);
    onTestFinished(() => void Reflect.deleteProperty(BigInt.prototype, "toJSON"));
    expect(json().serialize([large])).toBe(expected);
  });

  test("is refused next to a toJSON that returns a circular value", () => {
    const circular: Record<string, unknown> = { id: large };
    circular.self = circular;
    const value = [large, { toJSON: () => circular }];
    expect(() => json(z.unknown()).serialize(value)).toThrow("Converting circular structure");
  });
});

test("json() checks the toJSON of a Date that has its own", () => {
  const date = Object.assign(new Date(0), { toJSON: () => Number.NaN });
  expect(() => json().serialize(date)).toThrow("is not a JSON value");
});
