import type { ResolvedSchema } from "@sordini/model/schemas";
import { loadFormat } from "@sordini/schemas";
import { writeFrame } from "@sordini/schemas/wire";
import { describe, expect, test } from "vitest";
import type { Decoder, Message } from "../../src/api/messages/model.ts";
import { Codecs, type SchemaLookups } from "../../src/api/messages/worker/codecs.ts";
import { applyEdit } from "../../src/api/messages/worker/edit.ts";
import type { Content } from "../../src/api/messages/worker/encode.ts";
import { rowsOf, type TestRecord } from "./logs.ts";

async function preview(record: TestRecord, decoder: Decoder = "auto", schemas?: SchemaLookups) {
  const options = { decoders: { key: decoder, value: decoder }, ...(schemas && { schemas }) };
  return (await rowsOf("preview", [record], options))[0] as Message;
}

const hex = (digits: string) => Buffer.from(digits, "hex");

test.each([
  ['{"id": 9007199254740993}', "auto", { format: "json", text: '{"id": 9007199254740993}' }],
  ["{broken", "auto", { format: "text", text: "{broken" }],
  ["", "auto", { format: "text", text: "", sizeBytes: 0 }],
  ["\ufeffa\u202eb", "auto", { format: "text", text: "\ufeffa\u202eb" }],
  [hex("ff00fe"), "auto", { format: "hex", text: "ff00fe" }],
  [hex("61ffc3a9efbfbdeda080"), "text", { text: "a\udcffé\ufffd\udced\udca0\udc80" }],
  [hex("7fffffffffffffff"), "integer", { format: "integer", text: "9223372036854775807" }],
  ["abc", "integer", { format: "text", problem: "An integer has 1, 2, 4 or 8 bytes, not 3." }],
  ["abc", "json", { format: "text", problem: "It is not valid JSON." }],
] as const)("decodes %j with %s", async (value, decoder, expected) => {
  expect((await preview({ value }, decoder)).value).toMatchObject(expected);
});

test("a binary key of eight bytes is an integer, and not a frame with the id 0", async () => {
  const { key } = await preview({ key: hex("000000000000002a"), value: null });
  expect(key).toEqual({ format: "integer", text: "42", sizeBytes: 8, isTruncated: false });
});

test("keeps tombstones and duplicate, binary and null headers apart", async () => {
  const headers = ["a", hex("ff"), null].map((value) => ({ key: "h", value }));
  expect(await preview({ value: null, headers })).toMatchObject({
    key: null,
    value: null,
    headers: [{ value: { text: "a" } }, { value: { format: "hex", text: "ff" } }, { value: null }],
  });
});

test("truncates a large value in the list without splitting a character", async () => {
  const value = `a${"😀".repeat(50_000)}`;
  const field = (await preview({ value })).value;
  expect(field).toMatchObject({ text: value.slice(0, 299), isTruncated: true, sizeBytes: 200_001 });
  expect(await rowsOf("whole", [{ value }])).toMatchObject([{ value: { text: value } }]);
});

describe("with a schema", async () => {
  const guid = "01234567-89ab-cdef-0123-456789abcdef";
  const schema = '{"type":"record","name":"A","fields":[{"name":"id","type":"long"}]}';
  const resolved: ResolvedSchema = { schemaType: "AVRO", schema, dependencies: [] };
  const known = new Map([7, guid].map((key) => [key, { id: 7, resolved }]));
  const schemas: SchemaLookups = { key: known, value: known };
  const json = '{"id":9007199254740993}';
  const payload = (await loadFormat("AVRO")).codec(resolved).fromJson(json);
  const decoded = { format: "avro", text: json, schemaId: 7 };

  test("finds the id in the value or the guid in a header", async () => {
    const framed = { value: writeFrame(7, payload) };
    expect((await preview(framed, "auto", schemas)).value).toMatchObject(decoded);
    const guidHeader = Buffer.from(`01${guid.replaceAll("-", "")}`, "hex");
    const headers = [{ key: "__value_schema_id", value: guidHeader }];
    expect((await preview({ value: payload, headers }, "auto", schemas)).value).toMatchObject(
      decoded,
    );
  });

  test("never uses a schema that only an earlier call was given", async () => {
    const framed = { value: writeFrame(7, payload) };
    await preview(framed, "auto", schemas);
    const denied = { key: known, value: new Map([[7, { problem: "denied" }]]) };
    expect((await preview(framed, "auto", denied)).value).toMatchObject({
      format: "hex",
      problem: "denied",
    });
  });

  test("encodes a draft exactly, and names the part that is invalid", async () => {
    const codecs = await Codecs.load(schemas);
    const encode = (key: Content, value: Content) =>
      applyEdit({ key: null, value: null, headers: [] }, { key, value, headers: [] }, codecs)
        .record;
    const value: Content = { encoding: "schema", text: json, schemaId: 7 };
    expect(encode({ encoding: "int64", text: "-9007199254740993" }, value)).toEqual({
      key: new Uint8Array(hex("ffdfffffffffffff")),
      value: writeFrame(7, payload),
      headers: [],
    });
    expect(() => encode({ encoding: "int32", text: "2147483648" }, value)).toThrow(
      "The key is invalid",
    );
    expect(() => encode({ encoding: "hex", text: "0g" }, value)).toThrow("pairs of hexadecimal");
    expect(() => encode(value, { ...value, text: "{}" })).toThrow("The value is invalid");
  });
});

test("a JSON line has the exact bytes", async () => {
  const record = { key: hex("ff"), value: '{"a":1.0}', headers: [{ key: "h", value: null }] };
  const [line = ""] = await rowsOf("jsonl", [record]);
  expect(JSON.parse(line)).toEqual({
    partition: 0,
    offset: 0,
    timestampMs: 0,
    keyBase64: "/w==",
    value: '{"a":1.0}',
    headers: [{ name: "h", value: null }],
  });
});

test("a record that grows too large as text does not leave the worker", async () => {
  const escaped = { value: `a${"\x01".repeat(2 << 20)}` };
  const decoders = { key: "text", value: "text" } as const;
  for (const rendering of ["jsonl", "csv"] as const) {
    await expect(rowsOf(rendering, [escaped], { decoders })).rejects.toThrow("more than 8 MiB");
  }
  expect(await rowsOf("whole", [escaped], { decoders })).toMatchObject([
    { value: { isTruncated: true } },
  ]);
  const headers = Array.from({ length: 300_000 }, () => ({ key: "", value: null }));
  await expect(rowsOf("raw", [{ value: null, headers }])).rejects.toThrow("300000 headers");
});

test("content that is too large to parse is shown as such, and can still be searched", async () => {
  const value = `[${"{},".repeat(400_000)}"end"]`;
  const field = { format: "text", problem: expect.stringContaining("too large to parse") };
  const shown = await preview({ key: value, value, headers: [{ key: "h", value }] });
  expect(shown).toMatchObject({ key: field, value: field, headers: [{ value: field }] });
  expect(await rowsOf("preview", [{ value }], { conditions: { search: "end" } })).toHaveLength(1);
});
