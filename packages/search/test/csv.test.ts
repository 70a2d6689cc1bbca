import { expect, test } from "vitest";
import { CsvTable } from "../src/csv.ts";
import { csvRowOf } from "../src/index.ts";
import { type Literal, recordOf } from "./records.ts";

/** Returns the lines without the partition, the offset and the timestamp. */
function linesOf(literals: readonly Literal[], sampleCount = literals.length): string[] {
  const rows = literals.map((literal) => csvRowOf(recordOf(literal)));
  const table = new CsvTable(rows.slice(0, sampleCount));
  const lines = [table.header(), ...rows.map((row) => table.line(row))];
  return lines.map((line) => line.replace(/^(?:[^,]*,){3}/, ""));
}

test("each field has a column, and numbers keep their digits", () => {
  expect(
    linesOf([
      { key: "k", value: '{"id":9007199254740993,"fare":-1.50,"city":"Z\\u00fcrich, \\"CH\\""}' },
      { value: '{"city":"","stops":[1, {"a":true}],"id":null}' },
    ]),
  ).toEqual([
    "key,id,fare,city,stops,value,headers,key_format,value_format",
    '"k",9007199254740993,-1.50,"Zürich, ""CH""",,,,text,json',
    ',,,"","[1,{""a"":true}]",,,,json',
  ]);
});

test("a field that is not in the header is kept in the column value", () => {
  const lines = linesOf([{ value: '{"a":1}' }, { value: '{"b":2.0,"a":3}' }], 1);
  expect(lines.at(-1)).toBe(',3,"{""b"":2.0}",,,json');
});

test.each(['{"a":1,', '{"a":1,}', '{"a":1}x', '["a":1}', '{"a":01}', "{"])(
  "%s is text",
  (value) => {
    expect(csvRowOf(recordOf({ value }))).toMatchObject({ fields: [], value, valueFormat: "text" });
  },
);

test("no two columns have the same name", () => {
  const [header] = linesOf([{ value: '{"Key":1,"value.key":2,"a":3,"A":4,"":5,"=b":6}' }]);
  expect(header).toContain('key,"value.Key","value.value.key",a,"value.A","value.","\'=b",value,');
});

test("tombstones, empty text, binary data and text that looks like it differ", () => {
  const binary = Uint8Array.of(0xff, 0);
  const headers = [{ key: "h", value: binary }];
  const values = [null, "", "\\xff\\x00", "{}", "{oops"].map((value) => ({ value }));
  expect(linesOf([...values, { key: binary, value: binary, headers }]).slice(1)).toEqual([
    ",,,,tombstone",
    ',"",,,text',
    ',"\\xff\\x00",,,text',
    ",,,,json",
    ',"{oops",,,text',
    '"\\xff\\x00","\\xff\\x00","[{""name"":""h"",""valueBase64"":""/wA=""}]",binary,binary',
  ]);
});

test.each(["=1+1", "+1", "-1+1", "-A1", "@SUM(A1)", "\t=1", " =1", "\r=1", "-1\n=1"])(
  "a spreadsheet does not run %j",
  (text) => {
    const [, line] = linesOf([{ key: text, value: JSON.stringify({ text }) }]);
    expect(line).toBe(`"'${text}","'${text}",,,text,json`);
  },
);

test("timestamps are in ISO 8601, unless they are beyond its range", () => {
  const table = new CsvTable([]);
  const cells = [1_007, 1_999, 2_000, -1, 9e15].map(
    (timestampMs) => table.line({ ...csvRowOf(recordOf({})), timestampMs }).split(",")[2],
  );
  const times = [1_007, 1_999, 2_000, -1].map((ms) => new Date(ms).toISOString());
  expect(cells).toEqual([...times, "9000000000000000"]);
});

test("a negative number in text stays a number", () => {
  expect(linesOf([{ key: "-1", value: '{"n":"-2.5"}' }])[1]).toBe('"-1","-2.5",,,text,json');
});
