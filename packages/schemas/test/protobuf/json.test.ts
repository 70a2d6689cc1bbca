import { expect, test } from "vitest";
import { protobufFormat } from "../../src/protobuf/index.ts";
import { proto3 } from "./support.ts";

const imports = ["any", "duration", "field_mask", "struct", "timestamp", "wrappers"]
  .map((name) => `import "google/protobuf/${name}.proto";`)
  .join("");
const codecOf = (fields: string) =>
  protobufFormat.codec(proto3(`${imports} message M { ${fields} } enum E { A = 0; B = 1; }`));

test.each([
  ["Any", "0a03782f5912020801", { typeUrl: "x/Y", value: "CAE=" }],
  ["Any", "0a03782f4d1201ff", { typeUrl: "x/M", value: "/w==" }],
  ["Timestamp", "08808080808020", { seconds: "1099511627776", nanos: 0 }],
  ["Duration", "108094ebdc03", { seconds: "0", nanos: 1e9 }],
  ["FieldMask", "0a026142", { paths: ["aB"] }],
  ["Value", "", null],
  ["Value", "11000000000000f87f", { numberValue: "NaN" }],
  ["Value", "2a070a050a01611200", { a: null }],
  ["ListValue", "0a0911000000000000f07f", [{ numberValue: "Infinity" }]],
  ["Struct", "0a0e0a0161120911000000000000f87f", { a: { numberValue: "NaN" } }],
])("prints the %s %s, which the JSON mapping cannot express", (type, hex, expected) => {
  const payload = Uint8Array.of(0, 10, hex.length / 2, ...Buffer.from(hex, "hex"));
  const text = codecOf(`google.protobuf.${type} it = 1;`).toJson(payload);
  expect(JSON.parse(text)).toEqual({ it: expected });
});

test.each([
  ["int64 it = 1;", '" "'],
  ["repeated uint64 it = 1;", '["1", "\\t"]'],
  ["map<string, sint64> it = 1;", '{"a": " "}'],
  ["map<fixed64, string> it = 1;", '{" ": "a"}'],
  ["int64 n = 2; M it = 1;", '{"n": " "}'],
  ["google.protobuf.Int64Value it = 1;", '" "'],
  ["google.protobuf.Timestamp it = 1;", '{"seconds": " "}'],
  ["google.protobuf.Any it = 1;", '{"@type": "x/google.protobuf.UInt64Value", "value": " "}'],
])("blank text is not the number 0 in %s", (fields, json) => {
  expect(() => codecOf(fields).fromJson(`{"it": ${json}}`)).toThrow("blank text");
});

test("such a value is read back anywhere, and does not change how other fields are printed", () => {
  const codec = codecOf(`repeated google.protobuf.FieldMask masks = 1; map<int64, M> by_id = 2;
    oneof choice { google.protobuf.Any any = 3; int32 other = 4; } repeated E phases = 5;
    bytes blob = 6; double ratio = 7; optional int32 unset = 8; google.protobuf.Struct extra = 9;
    google.protobuf.Int64Value total = 10; repeated google.protobuf.BytesValue blobs = 11;
    google.protobuf.NullValue none = 12 [json_name = "nil"];`);
  const plain = {
    masks: ["aB"],
    byId: {},
    phases: ["B", 9],
    blob: "AP8=",
    ratio: "-Infinity",
    extra: { $typeName: [null] },
    total: "0",
    blobs: ["AP8="],
    nil: null,
  };
  const inner = { ...plain, any: { typeUrl: "x/Y", value: "CAE=" } };
  for (const value of [plain, { ...plain, masks: ["a", { paths: ["aB"] }], byId: { 7: inner } }]) {
    expect(JSON.parse(codec.toJson(codec.fromJson(JSON.stringify(value))))).toEqual(value);
  }
  expect(() => codec.fromJson('{"masks":[{"path":[]}]}')).toThrow('key "path" is unknown');
});

test("an Any can hold a well-known type that the schema does not import", () => {
  const codec = codecOf("google.protobuf.Any it = 1;");
  const text = '{"it":{"fileName":"a","@type":"x/google.protobuf.SourceContext"}}';
  expect(codec.toJson(codec.fromJson(text))).toBe(text);
});

test("prints a record that lacks a required field, with its extensions", () => {
  const schema = `syntax = "proto2"; message M { required int32 id = 1; extensions 2 to 9; }
    extend M { repeated int64 tags = 2; }`;
  const codec = protobufFormat.codec({ ...proto3(""), schema });
  expect(codec.toJson(Uint8Array.of(0, 16, 7, 16, 8))).toBe('{"[tags]":["7","8"]}');
});

test.each([
  ["Value", "11000000000000f87f"],
  ["Value", "1a034e614e"],
  ["ListValue", "0a0911000000000000f07f"],
  ["Struct", "0a0e0a0161120911000000000000f87f"],
])("the %s %s keeps its bytes when it is printed and parsed", (type, hex) => {
  const payload = Uint8Array.of(0, 10, hex.length / 2, ...Buffer.from(hex, "hex"));
  const codec = codecOf(`google.protobuf.${type} it = 1;`);
  expect(codec.fromJson(codec.toJson(payload))).toEqual(payload);
});

test("an Any inside an Any keeps its URL", () => {
  const codec = codecOf("google.protobuf.Any it = 1;");
  const value = { "@type": "y/M", it: { "@type": "z/google.protobuf.Duration", value: "1s" } };
  const json = { it: { "@type": "x/google.protobuf.Any", value } };
  expect(JSON.parse(codec.toJson(codec.fromJson(JSON.stringify(json))))).toEqual(json);
});

test.each([
  ["int32", "01"],
  ["int32", "1e1"],
  ["int64", "09007199254740993"],
  ["string", "01"],
  ["bool", "true"],
])("the %s map key %s takes a value as its fields", (type, key) => {
  const codec = codecOf(`map<${type}, google.protobuf.Timestamp> it = 1;`);
  const encode = (value: unknown) => codec.fromJson(JSON.stringify({ it: { [key]: value } }));
  expect(encode({ seconds: 1 })).toEqual(encode("1970-01-01T00:00:01Z"));
});

test.each([
  ["9007199254740993.0", "9007199254740993"],
  ["-9.007199254740993e15", "-9007199254740993"],
  ["1234567E+12", "1234567000000000000"],
  ["9223372036854775807.00", "9223372036854775807"],
  ["1e3", "1000"],
])("the int64 %s keeps every digit", (given, digits) => {
  const codec = codecOf("int64 a = 1; repeated sint64 b = 2; google.protobuf.Int64Value c = 3;");
  const json = codec.toJson(codec.fromJson(`{"a":${given},"b":[${given} ],"c":${given}}`));
  expect(JSON.parse(json)).toEqual({ a: digits, b: [digits], c: digits });
});

test.each(["9007199254740993.5", "4503599627370497.5", "1.00000000000000001", "1e19", "1e-400"])(
  "%s is refused as an int64, but is a number as a double or a Value",
  (given) => {
    const codec = codecOf("optional int64 a = 1; double b = 2; google.protobuf.Value c = 3;");
    expect(() => codec.fromJson(`{"a":${given}}`)).toThrow("M.a");
    const json = codec.toJson(codec.fromJson(`{"b":${given},"c":[${given}]}`));
    expect(JSON.parse(json)).toEqual({ b: Number(given), c: [Number(given)] });
  },
);

test("a new Value holds a large integer as a string, so that a key keeps its partition", () => {
  const digits = "10000000000000000";
  const payload = codecOf("google.protobuf.Value f = 6;").fromJson(`{"f":${digits}}`);
  expect(payload).toEqual(Uint8Array.of(0x00, 0x32, 0x13, 0x1a, 0x11, ...Buffer.from(digits)));
});
