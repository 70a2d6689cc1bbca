import type { ResolvedSchema, SchemaType } from "@sordini/model/schemas";
import { writeFrame } from "@sordini/schemas/wire";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Message, RawRecord } from "../../src/api/messages/model.ts";
import { Codecs } from "../../src/api/messages/worker/codecs.ts";
import { applyEdit, editableOf } from "../../src/api/messages/worker/edit.ts";
import type { Content } from "../../src/api/messages/worker/encode.ts";
import { editOf, type Form, formOf } from "../../src/ui/pages/messages/edit.ts";
import { applyShownEdit, withLineFeeds } from "../../src/ui/text/line-breaks.ts";
import { rowsOf } from "./logs.ts";

const protobuf = `syntax = "proto3"; package shop; import "google/protobuf/struct.proto";
  message Created { string id = 1; }
  message Refunded {
    string id = 1; Item item = 2; repeated Item items = 3; map<int32, Item> by_id = 4;
    oneof reason { string a = 5; string b = 6; }
    repeated double ratios = 7; google.protobuf.Value any = 8;
  }
  message Item { string name = 1; }`;
const fields = { note: "string", amount: ["int", "long"], ratio: "double", blob: "bytes" };
const avro = JSON.stringify({
  type: "record",
  name: "A",
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});
const texts: [SchemaType, string][] = [
  ["PROTOBUF", protobuf],
  ["AVRO", avro],
  ["JSON", '{"type":"object"}'],
  ["PROTOBUF", 'syntax = "proto2"; message A { required string id = 1; }'],
];
const schemas = new Map(
  texts.map(([schemaType, schema], index) => {
    const resolved: ResolvedSchema = { schemaType, schema, dependencies: [] };
    return [index + 1, { id: index + 1, resolved }];
  }),
);
const codecs = await Codecs.load({ key: schemas, value: schemas });

const hex = (digits: string) => new Uint8Array(Buffer.from(digits.replaceAll(" ", ""), "hex"));
const utf8 = (text: string) => new TextEncoder().encode(text);
const viaJson = <T>(value: T) => JSON.parse(JSON.stringify(value)) as T;

/** Takes a record through the form, as the dialog does. */
function resend(record: RawRecord, change: (form: Form) => Partial<Form> = () => ({})) {
  const editable = viaJson(editableOf(record, codecs));
  const form = formOf(editable);
  return applyEdit(record, viaJson(editOf({ ...form, ...change(form) }, editable)), codecs);
}

function replaceInValue(
  value: Uint8Array,
  [from, to]: readonly [string, string],
  headers: RawRecord["headers"] = [],
) {
  const { record, losses } = resend({ key: null, value, headers }, (form) => {
    const content = form.value as Content;
    expect(content.text).toContain(from);
    return { value: { ...content, text: content.text.replace(from, to) } };
  });
  return { value: record.value, headers: record.headers, losses };
}

const awkward = fc.constantFrom("\r\n", "\r", "\n", "\ufeff", "\0", "a", " ", "😀");
const text = fc.string({ unit: awkward });
const bytes = fc.oneof(
  fc.constant(null),
  fc.uint8Array(),
  fc.oneof(text, fc.json(), fc.constant('{ "a": 1.0, "a": 9007199254740993 }')).map(utf8),
  fc.tuple(fc.nat(4), fc.uint8Array()).map(([id, payload]) => writeFrame(id, payload)),
  fc.constantFrom(
    writeFrame(1, hex("0202 7801 0a0161")),
    writeFrame(2, hex("0261 0202 010000000000f8ff 02ff")),
    writeFrame(3, utf8('{ "a": 1.0 }')),
  ),
);
const name = fc.oneof(text, fc.constantFrom("twice", "__key_schema_id", "__value_schema_id"));
const records = fc.record({ key: bytes, value: bytes, headers: fc.array(fc.tuple(name, bytes)) });

test("a resend without an edit stores the same bytes", async () => {
  await fc.assert(
    fc.property(records, (record) => {
      expect(resend(record)).toEqual({ record, losses: [] });
    }),
    { numRuns: 500 },
  );
});

test("an edit of one part leaves the others as they are", async () => {
  const content: Content = { encoding: "text", text: "new" };
  await fc.assert(
    fc.property(records, fc.nat(), (record, seed) => {
      for (const side of ["key", "value"]) {
        const edited = resend(record, () => ({ [side]: content })).record;
        expect(edited).toEqual({ ...record, [side]: utf8("new") });
      }
      const index = seed % record.headers.length;
      const header = record.headers[index];
      if (header === undefined) return;
      const changed = resend(record, ({ headers }) => ({
        headers: headers.with(index, { name: header[0], value: content, index }),
      }));
      expect(changed.record).toEqual({
        ...record,
        headers: record.headers.with(index, [header[0], utf8("new")]),
      });
      const removed = resend(record, ({ headers }) => ({ headers: headers.toSpliced(index, 1) }));
      expect(removed.record).toEqual({ ...record, headers: record.headers.toSpliced(index, 1) });
    }),
  );
});

test("an edit of a Protobuf key or value changes only the field that was edited", async () => {
  // Both message types have the field `id`, so only the index path tells them apart.
  const paths = fc.constantFrom(["00", "shop.Created"], ["0202", "shop.Refunded"]);
  const unknown = fc.constantFrom("", "7801", "7a0161");
  const sides = fc.constantFrom("key", "value");
  const id = fc.stringMatching(/^[a-z]{1,9}$/);
  const edits = fc.tuple(records, sides, paths, unknown, id);
  await fc.assert(
    fc.property(edits, ([others, side, [path, type], extra, newId]) => {
      const withId = (each: string): RawRecord => {
        const payload = [...hex(path + extra), 0x0a, each.length, ...utf8(each)];
        const headers = others.headers.filter(([header]) => !header.endsWith("_schema_id"));
        return { ...others, headers, [side]: writeFrame(1, Uint8Array.from(payload)) };
      };
      const edited = resend(withId("old"), (form) => {
        const content = form[side] as Content;
        expect(content.messageName).toBe(type);
        return { [side]: { ...content, text: content.text.replace("old", newId) } };
      });
      expect(edited).toEqual({ record: withId(newId), losses: [] });
    }),
  );
});

test("typing into a text area keeps the line breaks around the edit", async () => {
  await fc.assert(
    fc.property(text, text, text, (before, selected, after) => {
      const shown = `${withLineFeeds(before)}X${withLineFeeds(after)}`;
      const old = before + selected + after;
      // The caret cannot stand within a CR LF.
      fc.pre(withLineFeeds(old) === [before, selected, after].map(withLineFeeds).join(""));
      const caret = withLineFeeds(before).length + 1;
      expect(applyShownEdit(old, shown, caret)).toBe(`${before}X${after}`);
    }),
  );
  expect(applyShownEdit("a\r\nb", "a\nb\n", 4)).toBe("a\r\nb\r\n");
  expect(applyShownEdit("a\r\n\nb", "a\nb", 1)).toBe("a\nb");
  expect(applyShownEdit("a\r\n\nb", "a\nb", 2)).toBe("a\r\nb");
});

test("a text area shows what was typed, even if an edit puts a CR before an LF", async () => {
  await fc.assert(
    fc.property(fc.tuple(text, fc.nat(), fc.nat(2), text), ([old, seed, deleted, typed]) => {
      const before = withLineFeeds(old);
      const start = seed % (before.length + 1);
      const upToCaret = before.slice(0, start) + withLineFeeds(typed);
      const shown = upToCaret + before.slice(start + deleted);
      expect(withLineFeeds(applyShownEdit(old, shown, upToCaret.length))).toBe(shown);
    }),
    { numRuns: 1_000 },
  );
  expect(applyShownEdit("a\rb", "a\n\nb", 3)).toBe("a\r\r\nb");
});

test("a part that is too long to edit is kept", () => {
  const long = utf8("x".repeat(3 << 20));
  const record: RawRecord = { key: null, value: long, headers: [["h", long]] };
  expect(editableOf(record, codecs)).toMatchObject({ value: null, headers: [{ value: null }] });
  const { value, headers } = resend(record).record;
  expect([value === long, headers[0]?.[1] === long]).toEqual([true, true]);
});

describe("an edited Protobuf value", () => {
  // Field 15, with the tag 78, is not in the schema.
  test.each([
    ["its type, unknown fields and order", "0202 7801 0a0161", "0202 7801 0a0162"],
    ["the lack of an index path", "0a0161 7801", "0a0162 7801"],
    ["an explicit default", "0202 1206 0a00 7801 7802 0a0161", "0202 1206 0a00 7801 7802 0a0162"],
    ["unknown fields of a message", "0202 1205 0a0161 7801", "0202 1205 0a0162 7801"],
    [
      "those of a list's items",
      "0202 1a02 7801 1a05 7802 0a0161",
      "0202 1a02 7801 1a05 7802 0a0162",
    ],
    [
      "those of a map's values",
      "0202 2206 0809 1202 7801 2207 1205 0a0161 7802",
      "0202 2206 0809 1202 7801 2207 1205 0a0162 7802",
    ],
    [
      "those of items that look alike",
      "0202 1a05 0a0161 7801 1a05 0a0161 7802",
      "0202 1a05 0a0162 7801 1a05 0a0161 7802",
    ],
    [
      "those of items that come to look alike",
      "0202 1a05 0a0161 7801 1a05 0a0162 7802",
      "0202 1a05 0a0162 7801 1a05 0a0162 7802",
    ],
    [
      "a large number in a Value",
      "0202 0a0161 4209 11000000000000b043 7801",
      "0202 0a0162 4209 11000000000000b043 7801",
    ],
  ])("keeps %s", (_, before, after) => {
    expect(replaceInValue(writeFrame(1, hex(before)), ['"a"', '"b"'])).toMatchObject({
      value: writeFrame(1, hex(after)),
      losses: [],
    });
  });

  test("keeps the unknown fields of items that move, or that surround a new one", () => {
    const [a, b] = ["1a05 0a0161 7801", "1a05 0a0162 7802"];
    const edit = (before: string, change: [string, string]) =>
      replaceInValue(writeFrame(1, hex(`0202 ${before}`)), change);
    expect(edit(a + b, ['"a"},{"name":"b"', '"b"},{"name":"a"'])).toMatchObject({
      value: writeFrame(1, hex(`0202 ${b} ${a}`)),
      losses: [],
    });
    expect(edit(a + b, ['[{"name":"a"', '[{"name":"b"},{"name":"a"'])).toMatchObject({
      value: writeFrame(1, hex(`0202 1a03 0a0162 ${a} ${b}`)),
      losses: [],
    });
    const twins = `${a} 1a05 0a0161 7802`;
    expect(edit(twins, ['"a"}]', '"a"},{}]'])).toMatchObject({
      value: writeFrame(1, hex(`0202 ${twins} 1a00`)),
      losses: [],
    });
  });

  test("may add a required field that the original lacks", () => {
    const { value } = replaceInValue(writeFrame(4, hex("00")), ["{}", '{"id":"a"}']);
    expect(value).toEqual(writeFrame(4, hex("00 0a0161")));
  });

  test("keeps its id and index path in the header", () => {
    const headers = [["__value_schema_id", writeFrame(1, hex("0202"))]] as const;
    expect(replaceInValue(hex("0a0161"), ['"a"', '"b"'], headers)).toEqual({
      value: hex("0a0162"),
      headers,
      losses: [],
    });
  });

  test("says what another type does to its header and its unknown fields", () => {
    const headers = [["__value_schema_id", writeFrame(1, hex("0202"))]] as const;
    const { record, losses } = resend(
      { key: null, value: hex("0a0161 7801"), headers },
      (form) => ({
        value: { ...(form.value as Content), messageName: "shop.Created", text: '{"id":"a"}' },
      }),
    );
    expect(record).toEqual({ key: null, value: writeFrame(1, hex("00 0a0161")), headers: [] });
    expect(losses.join()).toMatch(/another schema or message type.*__value_schema_id is removed/);
  });

  test.each([
    ["an item cannot be told from a new one", "0202 1a05 0a0161 7801", ['"a"}', '"b"},{}']],
    [
      "one item is removed and another added",
      "0202 1a05 0a0161 7801 1a05 0a0162 7802",
      ['"a"},{"name":"b"', '"b"},{"name":"c"'],
    ],
    [
      "one of two items that look alike is removed",
      "0202 1a05 0a0161 7801 1a05 0a0161 7802",
      ['{"name":"a"},', ""],
    ],
    ["the key of a map's entry changes", "0202 2206 0809 1202 7801", ['"9"', '"8"']],
    ["a list has a negative zero", "0202 3a10 000000000000f03f 0000000000000080", ["[1,", "[2,"]],
    ["an overridden field would come back", "0202 2a0178 320179", ['"b":"y"', '"item":{}']],
  ] as const)("warns if %s", (_, before, change) => {
    const { losses } = replaceInValue(writeFrame(1, hex(before)), change);
    expect(losses).toEqual([expect.stringContaining("bytes that its JSON does not show")]);
  });
});

test("an edited Avro value keeps union branches, NaN and bytes, or warns", () => {
  const edit = (nan: string) =>
    replaceInValue(writeFrame(2, hex(`0261 0202 ${nan} 04ff00`)), ['"a"', '"b"']);
  expect(edit("000000000000f87f")).toMatchObject({
    value: writeFrame(2, hex("0262 0202 000000000000f87f 04ff00")),
    losses: [],
  });
  expect(edit("010000000000f87f").losses).toHaveLength(1);
});

test("edited JSON keeps its numbers, spaces and escapes, with or without a schema", () => {
  const json = '{ "n": 1.0,\r\n "big": 9007199254740993, "s": "\\u00fc", "x": "a" }';
  for (const frame of [
    utf8,
    ...["", "\ufeff"].map((mark) => (each: string) => writeFrame(3, utf8(mark + each))),
  ]) {
    const { value } = replaceInValue(frame(json), ['"a"', '"b"']);
    expect(value).toEqual(frame(json.replace('"a"', '"b"')));
  }
});

test("a cell keeps the quotes of a string that looks like another value", async () => {
  const values = [5, "5", "null", null, "[1]", '"5"', " ", "", "5 apples"];
  const value = JSON.stringify(Object.fromEntries(values.entries()));
  const [{ cells = [] }] = (await rowsOf("preview", [{ value }])) as [Message];
  const quoted = values.slice(0, -1).map((each) => JSON.stringify(each));
  expect(cells.map(([, cell]) => cell)).toEqual([...quoted, "5 apples"]);
});
