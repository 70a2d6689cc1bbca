import { create, toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { loadFormat, SchemaError } from "../../src/index.ts";
import { protobufFormat, serializeProto } from "../../src/protobuf/index.ts";
import { proto3, schemaOf } from "./support.ts";

const strict = { strictness: "strict" } as const;
const canonicalOf = (body: string) => protobufFormat.parse(proto3(body), strict).canonical;

test("loadFormat finds the format", async () => {
  const schema = proto3("message M {}");
  expect((await loadFormat("PROTOBUF")).parse(schema)).toEqual(protobufFormat.parse(schema));
});

describe("the canonical text", () => {
  test("has a fixed layout, short type names and no comments", () => {
    const body = `package shop; import "google/type/money.proto"; enum Size { S = 0; } // Sizes.
      message Order { .shop.Size size=2; oneof price { .google.type.Money money = 1; } }`;
    expect(canonicalOf(body)).toMatchInlineSnapshot(`
      "syntax = "proto3";
      package shop;

      import "google/type/money.proto";

      message Order {
        Size size = 2;
        oneof price {
          google.type.Money money = 1;
        }
      }

      enum Size {
        S = 0;
      }
      "
    `);
  });

  test("keeps the order of fields, which only the normalized text ignores", () => {
    const first = protobufFormat.parse(proto3("message M { int32 a = 1; int32 b = 2; }"));
    const second = protobufFormat.parse(proto3("message M { int32 b = 2; int32 a = 1; }"));
    expect(second.canonical).not.toBe(first.canonical);
    expect(second.normalized).toBe(first.normalized);
  });

  test("is the same for the ways in which protoc and buf write a float's default", () => {
    const withDefault = (text: string) =>
      protobufFormat.parse(schemaOf(`message M { optional float f = 1 [default = ${text}]; }`));
    expect(withDefault("0.10000000149011612")).toEqual(withDefault("0.1"));
  });

  test("keeps Confluent's options, also through a descriptor", () => {
    const schema = proto3(`import "confluent/meta.proto"; import "confluent/type/decimal.proto";
      message M {
        confluent.type.Decimal price = 1 [(confluent.field_meta) = {
          params: [{ key: "scale", value: "2" }], tags: ["PII"]
        }];
      }`);
    const { canonical } = protobufFormat.parse(schema);
    expect(canonical).toContain(
      '[(confluent.field_meta) = { params: { key: "scale" value: "2" } tags: "PII" }]',
    );
    expect(protobufFormat.parse(schemaOf(serializeProto(schema))).canonical).toBe(canonical);
  });

  test("keeps custom options that no import defines", () => {
    const canonical = canonicalOf(`option (a.b).c=-1; message M { int32 f = 1 [(d)={e:["x"]}]; }`);
    expect(canonical).toContain("option (a.b).c = -1;");
    expect(canonical).toContain('int32 f = 1 [(d) = { e: ["x"] }];');
    expect(protobufFormat.parse(schemaOf(canonical)).canonical).toBe(canonical);
  });

  const javaMap = `repeated TagsEntry tags = 1;
    message TagsEntry { option map_entry = true; string key = 1; int32 value = 2; }`;

  test("recognizes a map as Java's client writes it", () => {
    expect(canonicalOf(`message M { ${javaMap} }`)).toBe(
      canonicalOf("message M { map<string, int32> tags = 1; }"),
    );
  });

  test("keeps Java's form of a map if the index of a later message depends on it", () => {
    const canonical = canonicalOf(`message M { ${javaMap} message Later {} }`);
    expect(canonical).toMatch(/message TagsEntry \{\s+option map_entry = true;[^]*message Later/);
    expect(protobufFormat.parse(schemaOf(canonical)).canonical).toBe(canonical);
  });
});

describe("an invalid schema", () => {
  test.each([
    ["message M {\n  int32 a = ;\n}", "Line 2, column 13: Expected the number of the field"],
    ["message M { int32 a = 1;", 'Expected "}", but found the end of the schema'],
    ["/* message M {}", "is never closed"],
    ['option go_package = "a\\qb"; option x = 1;', "The option go_package is invalid"],
    ["message M { int32 a = 1 [colour = 1]; }", "column 45: The option colour is invalid"],
    ["message M { Missing a = 1; }", 'The field M.a uses "Missing", which is not a known'],
    ["message M { int32 a = 1; bool b = 1; }", "number 1 for both the field a and the field b"],
    ["message M { reserved 1 to 3; bool b = 2; }", "for both a reserved range and the field b"],
    ['message M { reserved "b"; bool b = 2; }', "The message M uses the name b, which it has"],
    ["message M { int32 a = 1; bool a = 2; }", "The name M.a is defined twice"],
    ["message M { int32 a = 0; }", "The field M.a has the number 0"],
    ["message M { int32 a = 19000; }", "reserves 19000 to 19999"],
    ["message M { int32 a_b = 1; int32 aB = 2; }", 'the JSON name "aB" for a_b and aB'],
    ["message M { required int32 a = 1; }", 'The label "required" is not allowed in proto3'],
    ["message M { int32 a = 1 [default = 1]; }", "The field M.a has a default value"],
    ["message M { map<float, bool> a = 1; }", "The field M.a is a map, so its keys"],
    ["message M { oneof o {} }", "the oneof o, which needs at least one field"],
    ["message M { string a = 1 [packed = true]; }", "The field M.a is packed"],
    ["message M {} extend M { int32 a = 1; }", "not in an extension range of M"],
    ["enum E { A = 1; }", "The enum E must start with a value whose number is 0"],
    ["enum E { A = 0; B = 0; }", "number 0 for both the value A and the value B"],
    ["service S { rpc Get(M) returns (M); }", 'The method S.Get uses "M"'],
    ['import "/etc/hosts";', `The import "/etc/hosts" is not among the schema's references`],
    ["message M {".repeat(10_000), "Messages may be nested at most 31 levels deep"],
  ])("is refused with its place and the reason (%#)", (body, message) => {
    expect(() => canonicalOf(body)).toThrow(SchemaError);
    expect(() => canonicalOf(body)).toThrow(message);
  });

  test.each([
    ["", "The schema is empty"],
    ["hello", "neither .proto text nor a base64 FileDescriptorProto"],
    ['edition = "2099";', 'The edition "2099" is not supported'],
    ["message M { int32 a = 1; }", "because the syntax is proto2"],
    ["message M { optional uint32 a = 1 [default = -1]; }", "is not a value of its type"],
  ])("is refused: %j", (text, message) => {
    expect(() => protobufFormat.parse(schemaOf(text), strict)).toThrow(message);
  });

  test("is refused if a full name is long, because each of its fields repeats it", () => {
    const name = "N".repeat(300);
    const nested = proto3(`message ${name} { message ${name} {} }`);
    expect(() => protobufFormat.parse(nested)).toThrow("is longer than 511 characters");
  });

  test("is refused if an import is invalid, circular or only indirect", () => {
    const parseWith = (imports: Record<string, string>) => () =>
      protobufFormat.parse(proto3('import "a"; message M { B b = 1; }', imports), strict);
    expect(parseWith({ a: "message {" })).toThrow('The import "a" is invalid. Line 1, column 9');
    expect(parseWith({ a: 'import "b";', b: 'import "a";' })).toThrow('"a" imports itself');
    expect(parseWith({ a: 'import "b";', b: "message B {}" })).toThrow('M.b uses "B"');
    expect(parseWith({ a: 'import public "b";', b: "message B {}" })).not.toThrow();
  });

  test("is refused if a descriptor's names would change the meaning of its text", () => {
    for (const init of [{ package: "a; message B {}" }, { messageType: [{ name: "A {} //" }] }]) {
      const bytes = toBinary(FileDescriptorProtoSchema, create(FileDescriptorProtoSchema, init));
      const schema = schemaOf(Buffer.from(bytes).toString("base64"));
      expect(() => protobufFormat.parse(schema)).toThrow(SchemaError);
    }
  });
});

test("a corrupt schema in either form is refused, or has a stable canonical text", async () => {
  const schema = schemaOf(`package p; message M {
    optional E e = 1 [default = A]; map<string, M> m = 2; oneof o { bytes b = 3 [default = "x"]; }
    repeated group G = 4 { required float f = 1 [deprecated = true]; } extensions 9; reserved 7;
  } enum E { A = 0; } extend M { optional int32 x = 9; } service S { rpc R(M) returns (M); }`);
  const forms = [
    { encoding: "latin1", bytes: Buffer.from(schema.schema) },
    { encoding: "base64", bytes: Buffer.from(serializeProto(schema), "base64") },
  ] as const;
  const change = fc.record({ position: fc.nat(), byte: fc.nat(127) });
  await fc.assert(
    fc.property(fc.constantFrom(...forms), change, ({ encoding, bytes }, { position, byte }) => {
      const corrupt = Buffer.from(bytes.with(position % bytes.length, byte)).toString(encoding);
      const canonical = canonicalOrNull(corrupt);
      return canonical === null || canonicalOrNull(canonical) === canonical;
    }),
    { numRuns: 300 },
  );
});

function canonicalOrNull(text: string): string | null {
  try {
    return protobufFormat.parse(schemaOf(text)).canonical;
  } catch (error) {
    if (error instanceof SchemaError) return null;
    throw error;
  }
}
