import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SchemaError } from "../../src/format.ts";
import { protobufFormat } from "../../src/protobuf/index.ts";
import { proto3 } from "./support.ts";

const codec = protobufFormat.codec(
  proto3(`package shop;
    import "google/protobuf/timestamp.proto";
    message Order {
      int64 id = 1;
      uint64 total_cents = 2;
      google.protobuf.Timestamp placed_at = 3;
      Order parent = 4;
      repeated int32 sizes = 5 [packed = false];
    }
    message Cart {
      map<string, int32> counts = 1;
      message Line { string sku = 1; }
    }`),
);

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
const decodeHex = (text: string) => codec.toJson(Buffer.from(text, "hex"));

test("the first message has a single zero as its path, and options decide the encoding", () => {
  expect(hex(codec.fromJson('{"id": 1, "sizes": [2, 3]}'))).toBe("00080128022803");
  expect(decodeHex("00080128022803")).toBe('{"id":"1","totalCents":"0","sizes":[2,3]}');
});

test("64-bit integers are exact, with and without quotes", () => {
  const payload = codec.fromJson(`{"id": -9007199254740993, "total_cents": "18446744073709551615",
    "placedAt": "2026-01-02T03:04:05Z"}`);
  expect(codec.toJson(payload)).toBe(
    '{"id":"-9007199254740993","totalCents":"18446744073709551615",' +
      '"placedAt":"2026-01-02T03:04:05Z","sizes":[]}',
  );
});

test("messageName selects a message, with or without its package", () => {
  expect(hex(codec.fromJson("{}", { messageName: "shop.Cart" }))).toBe("0202");
  // Line has the index 0, because the text declares no message for the map's entries.
  expect(hex(codec.fromJson('{"sku": "a"}', { messageName: "Cart.Line" }))).toBe("0402000a0161");
  expect(decodeHex("0402000a0161")).toBe('{"sku":"a"}');
  expect(() => codec.fromJson("{}", { messageName: "Line" })).toThrow(
    'The schema has no message "Line". Use one of: shop.Order, shop.Cart, shop.Cart.Line.',
  );
});

test("reads the path of Confluent's Python client, which counts map entries", () => {
  expect(decodeHex("0402020a0161")).toBe('{"sku":"a"}');
});

test("reads the payloads of kafkajs's client, which have no path", () => {
  expect(decodeHex("0801")).toBe('{"id":"1","totalCents":"0","sizes":[]}');
  expect(decodeHex("08012802280328042805")).toBe('{"id":"1","totalCents":"0","sizes":[2,3,4,5]}');
  expect(decodeHex("")).toBe('{"id":"0","totalCents":"0","sizes":[]}');
});

test.each([
  ["0204", "The schema has no message at the payload's message indexes [2]"],
  ["0201", "message indexes [-1]"],
  ["01", "does not start with valid Protobuf message indexes"],
  ["0402", "does not start with valid Protobuf message indexes"],
  ["feffffff0f", "The payload is not a valid shop.Order"],
  ["0022ffffffff07", "The payload is not a valid shop.Order"],
])("refuses the payload %s", (payload, message) => {
  expect(() => decodeHex(payload)).toThrow(message);
});

test("refuses a payload or JSON that is nested too deeply", () => {
  const writer = new BinaryWriter().raw(Uint8Array.of(0));
  for (let depth = 0; depth < 1000; depth++) writer.tag(4, WireType.LengthDelimited).fork();
  for (let depth = 0; depth < 1000; depth++) writer.join();
  expect(() => codec.toJson(writer.finish())).toThrow("maximum recursion depth");
  const json = `${'{"parent":'.repeat(20_000)}{}${"}".repeat(20_000)}`;
  expect(() => codec.fromJson(json)).toThrow(SchemaError);
});

test.each([
  ['{"colour": 1}', "colour"],
  ['{"id": 9223372036854775808}', "shop.Order.id"],
  ["{", "The JSON is not a valid shop.Order"],
])("refuses the JSON %s", (json, message) => {
  expect(() => codec.fromJson(json)).toThrow(message);
});

test("random bytes are decoded or refused with a SchemaError", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ max: 48 }), (payload) => {
      try {
        codec.toJson(payload);
        return true;
      } catch (error) {
        return error instanceof SchemaError;
      }
    }),
    { numRuns: 500 },
  );
});

test.each([
  { isNormalizedByClient: false, path: "040004", nested: ["TagsEntry", "Start", "Stop"] },
  { isNormalizedByClient: true, path: "040002", nested: ["Start", "Stop"] },
])(
  "Java's indexes name the same message in the stored text: %j",
  ({ path, nested, ...options }) => {
    const sent = proto3(`message Trip {
    repeated TagsEntry tags = 1;
    message TagsEntry { option map_entry = true; string key = 1; string value = 2; }
    message Start { string from = 1; }
    message Stop { string at = 1; }
  }`);
    const schema = protobufFormat.parse(sent, options).normalized;
    expect(schema.match(/(?<= message )\w+/g)).toEqual(nested);
    const stored = protobufFormat.codec({ ...sent, schema });
    expect(stored.toJson(Buffer.from(`${path}0a0161`, "hex"))).toBe('{"at":"a"}');
    expect(hex(stored.fromJson("{}", { messageName: "Trip.Stop" }))).toBe(path);
  },
);
