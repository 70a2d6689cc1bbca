import { expect, test } from "vitest";
import { incompatibilitiesMax } from "../../src/format.ts";
import { protobufFormat } from "../../src/protobuf/index.ts";
import { proto3, schemaOf } from "./support.ts";

/** Compares two bodies of a proto2 message, which has every kind of field. */
function compareBodies(writer: string, reader: string) {
  const schema = (body: string) =>
    schemaOf(`message M { ${body} } message A {} message B {} enum E { X = 0; }`);
  return protobufFormat.compare({
    reader: schema(reader),
    writer: schema(writer),
    strictness: "strict",
  });
}

test.each([
  ["adding a field", "", "optional int32 a = 1;"],
  ["removing a field", "optional int32 a = 1;", ""],
  ["renaming a field", "optional M a = 1;", "optional M b = 1;"],
  ["renaming a map", "map<int32, A> a = 1;", "map<int64, A> b = 1;"],
  ["widening an integer", "optional int32 a = 1;", "optional uint64 a = 1;"],
  ["an enum as an integer", "optional E a = 1;", "optional int32 a = 1;"],
  ["a string as bytes", "optional string a = 1;", "optional bytes a = 1;"],
  ["repeating a field", "optional string a = 1;", "repeated string a = 1;"],
  ["making a required field optional", "required bool a = 1;", "optional bool a = 1;"],
  ["adding a message", "", "message N {}"],
  ["adding to a oneof", "oneof o { A a = 1; }", "oneof o { A a = 1; B b = 2; }"],
  ["renaming a oneof", "oneof o { A a = 1; B b = 2; }", "oneof p { A a = 1; B b = 2; }"],
  ["removing a whole oneof", "oneof o { A a = 1; B b = 2; }", ""],
  ["one field in a new oneof", "optional A a = 1;", "oneof o { A a = 1; B b = 2; }"],
])("%s is compatible", (_, writer, reader) => {
  expect(compareBodies(writer, reader)).toEqual([]);
});

test.each([
  ["optional int32 a = 1;", "optional sint32 a = 1;", "M.a", "cannot read the writer's int32"],
  ["optional float a = 1;", "optional fixed32 a = 1;", "M.a", "has the type fixed32"],
  ["optional A a = 1;", "optional B a = 1;", "M.a", "cannot read the writer's A"],
  ["map<int32, A> a = 1;", "map<string, A> a = 1;", "M.a", "has the type map<string, A>"],
  ["repeated E a = 1 [packed = true];", "optional E a = 1;", "M.a", "the writer's repeated E"],
  ["optional group G = 1 {}", "message G {} optional G g = 1;", "M.g", "the writer's group M.G"],
  ["message N {}", "", "M.N", "is missing from the reader's schema"],
  ["", "required A a = 1;", "M.a", "is required in the reader's schema, but missing"],
  ["required A a = 1;", "", "M.a", "is required in the writer's schema, but missing"],
  ["optional A a = 1;", "required A a = 1;", "M.a", "the writer may omit it"],
  ["oneof o { A a = 1; B b = 2; }", "oneof o { A a = 1; }", "M.b", "is missing from the oneof o"],
  ["oneof o { A a = 1; } optional B b = 2;", "oneof o { A a = 1; B b = 2; }", "M.b", "together"],
  ["optional A a = 1; optional B b = 2;", "oneof o { A a = 1; B b = 2; }", "M.b", "may set both"],
])("data of { %s } is incompatible with { %s }", (writer, reader, ...[path, reason]) => {
  expect(compareBodies(writer, reader)).toEqual([
    { path, message: expect.stringContaining(reason) },
  ]);
});

test("another package is incompatible", () => {
  const pair = { writer: proto3("package a;"), reader: proto3("package b;") };
  expect(protobufFormat.compare(pair)).toEqual([
    {
      path: "package",
      message: `The package is "b" in the reader's schema, but "a" in the writer's.`,
    },
  ]);
});

test("adding or removing proto3's optional is compatible, although descriptors use a oneof", () => {
  const plain = proto3("message M { int32 a = 1; int32 b = 2; }");
  const optional = proto3("message M { optional int32 a = 1; optional int32 b = 2; }");
  expect(protobufFormat.compare({ writer: plain, reader: optional })).toEqual([]);
  expect(protobufFormat.compare({ writer: optional, reader: plain })).toEqual([]);
});

test("a change in a referenced message is found", () => {
  const withCents = (type: string) =>
    proto3('import "money.proto"; message Order { map<string, Money> prices = 1; }', {
      "money.proto": `message Money { optional ${type} cents = 3; }`,
    });
  const pair = { writer: withCents("int64"), reader: withCents("string") };
  expect(protobufFormat.compare(pair)).toEqual([
    {
      path: "Money.cents",
      message:
        "The field Money.cents (number 3) has the type string in the reader's schema, " +
        "which cannot read the writer's int64.",
    },
  ]);
});

test("the number of reported incompatibilities is limited", () => {
  const messages = Array.from({ length: 50 }, (_, index) => `message N${index} {}`);
  expect(compareBodies(messages.join(" "), "")).toHaveLength(incompatibilitiesMax);
});
