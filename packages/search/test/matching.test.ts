import { expect, test } from "vitest";
import { Filter, keyMatcher, Matcher } from "../src/index.ts";
import { type Literal, recordOf } from "./records.ts";

const filterOf = (expression: string) => new Filter(expression, { limitsSize: false });

test.each([
  ["value.n * 1.2 > 11.0", ["10", "10.0", "1e1", "10.5", "100"], ["9"]],
  ["value.n > 40", ["41", "40.5", "1e30"], ["40", "40.0", "-41"]],
  ["value.n / 3 > 3", ["10", "10.0", "9.5"], ["9"]],
  ["(value.n + 1) / 2 == 5.5", ["10"], ["9"]],
  ["100 / value.n > 33", ["3", "3.01", "0"], ["4"]],
  ["value.n + 1 == 11.5 || 1 - value.n == -9", ["10.5", "10"], ["11"]],
  ["value.n % 2 == 0", ["4", "4.0"], ["5", "4.5"]],
  ["value.n * value.n > 1e29", ["1e15", "1e21"], ["1e14"]],
  ["value.n in [10, 10.5]", ["10", "10.0", "10.5"], ["11"]],
  ["value.n == 9007199254740993", ["9007199254740993"], ["9007199254740992"]],
  ["value.n == -9007199254740993", ["-9007199254740993"], ["-9007199254740992"]],
  ["value.n / 1 - 1 == 9007199254740992", ["9007199254740993"], ["9007199254740992"]],
  ["value.n * 2 == 18014398509481986", ["9007199254740993"], ["9007199254740992"]],
  ["int(value.n) / 3 == 3 && offset / 2 == 3", ["10", '"11"'], ["12"]],
  ["value.n.exists(each, each / 4 == 2.5)", ["[1.5, 10]"], ["[8]"]],
  ["value.n == 'Zürich'", ['"Z\\u00fcrich"', '"Zürich"'], ['"Zurich"']],
])("the filter %s", (expression, matching, others) => {
  const filter = filterOf(expression);
  const results = [...matching, ...others].map((json) =>
    filter.evaluate(recordOf({ value: `{"n":${json}}` })),
  );
  expect(results).toEqual([...matching.map(() => true), ...others.map(() => false)]);
});

test("has() is false for values without fields", () => {
  const filter = filterOf("has(value.n) && value.n > 1");
  for (const value of [null, "text", "{broken", "{}"]) {
    expect(filter.evaluate(recordOf({ value }))).toBe(false);
  }
});

test.each([
  ["value.a > 1 && value.b.c == 1", null],
  ["value.a > 1 && value.b.cc == 1", "value.b.cc"],
  ["value.c == 1", "value.c"],
  ["has(value.bb.c)", "value.bb"],
  ["headers['trace'] == '1'", "headers.trace"],
])("the filter %s names the field %s, which no record has", (expression, field) => {
  const filter = filterOf(expression);
  for (const value of ['{"a":1}', null, '{"b":{"c":1}}']) filter.matches(recordOf({ value }));
  expect(filter.unseenField).toBe(field);
});

const framed = Uint8Array.of(0, 0, 0, 0, 9, 2);

test.each<[string, Literal, boolean]>([
  ["r-17", { key: "r-17" }, true],
  ["r-17", { key: "r-170" }, false],
  ["r-17", { key: '"r-17"' }, false],
  ["", { key: "" }, true],
  ["", { key: null }, false],
  ["17", { key: "17.0" }, false],
  ["17", { key: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 17) }, true],
  ["-1", { key: Uint8Array.of(255, 255, 255, 255) }, true],
  ["r-17", { key: framed, decodedKey: '"r-17"' }, true],
  ['"r-17"', { key: framed, decodedKey: '"r-17"' }, true],
  ['{"b": "ü", "a": 1}', { key: '{"a":1,"b":"\\u00fc"}' }, true],
  ['{"id": 9007199254740993}', { key: framed, decodedKey: '{"id":9007199254740993}' }, true],
  ['{"id": 9007199254740993}', { key: framed, decodedKey: '{"id":9007199254740992}' }, false],
])("the key %s and %j", (text, literal, isMatch) => {
  expect(keyMatcher(text)(recordOf(literal))).toBe(isMatch);
});

test.each([
  ["zürich", '{"city":"Z\\u00fcrich"}'],
  ["AT&T", '{"name":"AT\\u0026T"}'],
  ["https://", '{"url":"https:\\/\\/a"}'],
  ["😀", '["\\ud83d\\ude00"]'],
  ["FF 00 1a", Uint8Array.of(1, 0xff, 0, 0x1a)],
])("the search for %s finds it however it is written", (search, value) => {
  const matcher = new Matcher({ search });
  expect(matcher.matches(recordOf({ value }))).toBe(true);
  expect(matcher.matches(recordOf({ value: '{"a":"\\\\u00fc \\q"}' }))).toBe(false);
});
