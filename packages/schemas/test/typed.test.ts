import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { avroFormat } from "../src/avro/index.ts";
import { isJson } from "../src/exact-json.ts";
import { widenFloat } from "../src/floats.ts";
import { type SchemaCodec, SchemaError } from "../src/format.ts";
import { jsonFormat } from "../src/json/index.ts";
import { protobufFormat } from "../src/protobuf/index.ts";
import { record, resolved } from "./schemas.ts";

const avro = avroFormat.codec(
  resolved(
    "AVRO",
    record("Ride", {
      name: ["null", "string"],
      status: { type: "enum", name: "Status", symbols: ["NEW"] },
      either: ["long", "string", { type: "array", items: "Ride" }],
      huge: { type: "bytes", logicalType: "decimal", precision: 50, scale: 1 },
      at: { type: "long", logicalType: "local-timestamp-nanos" },
      clock: { type: "int", logicalType: "time-millis" },
      next: ["null", "Ride"],
    }),
  ),
);

const protobuf = protobufFormat.codec({
  schemaType: "PROTOBUF",
  dependencies: [],
  schema: `syntax = "proto3"; import "google/protobuf/duration.proto";
    import "google/protobuf/any.proto"; import "google/protobuf/timestamp.proto";
    message Ride { uint64 id = 1; Status status = 2; google.protobuf.Duration wait = 3;
      google.protobuf.Any extra = 4; map<string, Ride> next = 5; google.protobuf.Timestamp at = 6; }
    message Card { string brand = 1; }
    enum Status { NEW = 0; }`,
});

const json = jsonFormat.codec(
  resolved("JSON", {
    definitions: { base: { properties: { id: { type: "integer" } } } },
    allOf: [
      { $ref: "#/definitions/base" },
      {
        properties: {
          fare: { type: ["number", "null"] },
          level: { type: "integer", oneOf: [{ const: 1 }, { const: 2 }] },
          status: { enum: ["NEW"] },
          either: { oneOf: [{ type: "string", format: "date" }, { type: "boolean" }] },
          any: {},
          stop: { allOf: [{ $ref: "#/definitions/base" }, { properties: { at: {} } }] },
          next: { $ref: "#" },
        },
      },
    ],
  }),
);

function fieldsOf(codec: SchemaCodec, messageName?: string): string[] {
  return Array.from(
    codec.fieldType({ messageName }).fields ?? [],
    ([name, { kinds, isNullable }]) => `${name}${isNullable ? "?" : ""}: ${kinds.join()}`,
  );
}

test("the parts of a JSON Schema give their fields typed columns", () => {
  const payload = Buffer.from('{"id":1,"fare":2.5,"level":2,"stop":{"id":3}}');
  const notes = { problem: null, extraBytes: 0 };
  expect(json.typed().read(payload, notes).value).toEqual([
    ...[1n, 2.5, 2n, null, null, null],
    [3n, null],
    null,
  ]);
  expect(notes.problem).toBeNull();
});

test("a field's type says what text must be converted to", () => {
  expect(fieldsOf(avro)).toEqual([
    ...["name?: text", "status: symbol", "either: number,text,json", "huge: number"],
    ...["at: local timestamp", "clock: symbol", "next?: json"],
  ]);
  expect(fieldsOf(protobuf)).toEqual([
    ...["id?: number", "status?: symbol", "wait?: symbol"],
    ...["extra?: json", "next?: json", "at?: timestamp"],
  ]);
  expect(fieldsOf(protobuf, "Card")).toEqual(["brand?: text"]);
  expect(fieldsOf(json)).toEqual([
    ...["id: number", "fare?: number", "level: number", "status: symbol"],
    ...["either: date,boolean", "any?: ", "stop: json", "next: json"],
  ]);
});

// Any other error counts as a bug, and would stop an export at this record.
test.for(Object.entries({ avro, protobuf, json }))(
  "a damaged payload of %s throws nothing but SchemaError",
  async ([, codec]) => {
    const typed = codec.typed();
    const intact = codec.fromJson(codec === json ? '{"id":1}' : codec.sample({ nowMs: 0 }));
    const edits = fc.array(fc.tuple(fc.nat(intact.length - 1), fc.nat(255)), { maxLength: 3 });
    const samples = await fc.sample(edits, { numRuns: 300 * inject("runsFactor") });
    const errors = samples.flatMap((changes) => {
      const payload = changes.reduce((bytes, [at, byte]) => bytes.with(at, byte), intact);
      const read = () => typed.read(payload, { problem: null, extraBytes: 0 });
      return [read, () => codec.toJson(payload)].flatMap((decode) => {
        try {
          decode();
          return [];
        } catch (error) {
          return [error];
        }
      });
    });
    expect(errors).not.toEqual([]);
    expect(errors.filter((error) => !(error instanceof SchemaError))).toEqual([]);
  },
);

test.for([
  ["1970-01-01T00:00:01.123456789Z", 1_123_456n, false],
  ["1970-01-01T01:00:01.1234560+01:00", 1_123_456n, true],
  ["1969-12-31t23:59:59.9999999999999z", -1n, false],
  ["1970-01-01 01:31+0130", 60_000_000n, true],
  ["1969-12-31T23:00:00,5-01", 500_000n, true],
  ["1969-12-31T23:59:60.5Z", -1n, false],
  ["1970-01-01T00:00:00", null, false],
  ["1970-02-30T00:00:00Z", null, false],
  ["1970-01-01T00:00:00+25:00", null, false],
] as const)("the date-time %s is read down to the microsecond", ([text, micros, isExact]) => {
  const typed = jsonFormat.codec(resolved("JSON", { type: "string", format: "date-time" })).typed();
  const notes = { problem: null, extraBytes: 0 };
  expect(typed.read(Buffer.from(`"${text}"`), notes).value).toBe(micros);
  expect(notes.problem === null).toBe(isExact);
});

test("a float widens to the shortest decimal that identifies it", async () => {
  const shortest = (float: number) =>
    Array.from({ length: 9 }, (_, index) => Number(float.toPrecision(index + 1))).find(
      (decimal) => Math.fround(decimal) === float,
    );
  const prices = fc.integer().map((cents) => Math.fround(cents / 100));
  const any = fc.float({ noNaN: true }).filter((float) => float !== 0);
  const floats = await fc.sample(fc.oneof(prices, any), { numRuns: 2_000 * inject("runsFactor") });
  expect(floats.map(widenFloat)).toEqual(floats.map(shortest));
  expect([-0, NaN, Math.fround(19.99)].map(widenFloat)).toEqual([-0, NaN, 19.99]);
  const schema = 'syntax = "proto3"; message Price { float price = 1; }';
  const price = protobufFormat.codec({ schemaType: "PROTOBUF", dependencies: [], schema });
  const notes = { problem: null, extraBytes: 0 };
  expect(price.typed().read(price.fromJson('{"price":19.99}'), notes).value).toEqual([19.99]);
});

test("text that is nearly a flat object is not JSON", () => {
  const texts = ['{"a":01}', '{"a":1,}', '{"a":"\n"}', '{"a":"\\"}', '{"a":1}x', '{"a":1.}'];
  expect(texts.filter(isJson)).toEqual([]);
  expect(isJson('{"a":-1.5e3,"ü":"]","c":null}')).toBe(true);
});
