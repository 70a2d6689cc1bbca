import { expect, onTestFinished, test, vi } from "vitest";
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
  ["value.n == 7", ['"7"'], ['"8"', '"7.00"', '"007"', "null"]],
  ["value.n == '007' || value.n in ['7.0']", ['"007"', '"7.0"'], ["7", '"7"']],
  ["value.n != '007' && value.n >= '007'", ["7"], ['"007"', "6"]],
  ["double(value.n) == 12.5", ['"12.50"'], ['"12.51"']],
  ["value.n != 7", ['"8"', "null"], ['"7"']],
  ["value.n in [7, 8u, 'none']", ['"7"', '"8"', '"none"'], ['"9"', '"some"', "9"]],
  ["7 in value.n", ['["7"]', '{"7":1}'], ['["8"]', "[]", '{"8":1}']],
  ["value.n == {'ids': [7]}", ['{"ids":["7"]}'], ['{"ids":["8"]}', '{"ids":[]}', '{"id":[7]}']],
  ["value.n > 10 && value.n > '10'", ['"11"', '"100"', "11"], ['"9"', '"-11"']],
  ["value.n >= '10000000' && value.n < '20000000'", ['"12e45678"', '"12f45678"'], ['"2e000007"']],
  ["value.n < 1", ['"1e-05"', '"0.5e0"'], ['"1e+21"', "1e3"]],
  ["value.n == '7'", ['"7"', "7"], ['"007"', '"7.0"']],
  ["value.n == 18446744073709551615", ['"18446744073709551615"'], ['"18446744073709551614"']],
  ["value.n > 9223372036854775808u", ['"9223372036854775809"'], ['"9223372036854775808"']],
  ["value.n == 9007199254740993", ["9007199254740993.00"], ["9007199254740992.00"]],
  ["value.n == 9007199254740994", ["9007199254740994"], ["9007199254740993"]],
  ["type(value.n) == int", ["9007199254740993", "1.0"], ["9007199254740993.5", "1.5"]],
  ["value == {'n': 1} && size(value) == 1 && value.n == 1", ["1"], ['1,"m":2']],
  ["value.n == 1 && value['m' + ''] == 2", ['1,"m":2'], ['1,"m":3']],
  ["value.n == 1 && 'm' in value", ['1,"m":2'], ["1"]],
  ["value.n == 1 && value.exists(name, name == 'm')", ['1,"m":2'], ["1"]],
  ["value.n == 1 && {'a': value}.a.m == 2", ['1,"m":2'], ['1,"m":3']],
  ["value.n == 1 && has(value.m) && value.?m.orValue(0) == 2", ['1,"m":2'], ["1"]],
  ["value.n == '12.5'", ["12.50", "12.5"], ["12.51"]],
  ["value.n == 0.1 && value.n <= 0.1", ["0.10000000149011612"], ["0.100000001"]],
  ["value.n == 0.50000001", ["0.50000001"], ["0.5"]],
  ["type(value.n) == string && duration('1h') > duration('1m')", ['"7"'], ["7", "[]"]],
  ["value.n.filter(each, each > 7).map(each, each == 8) == [true]", ['["8", 1]'], ["[9]"]],
  ["value.n == true", ["true", '"true"'], ['"false"']],
  ["value.n.exists(each, each == 7)", ['["7"]'], ['["8"]']],
  [
    "value.n == '2026-01-05T08:15:00Z' && value.n >= timestamp('2026-01-05T08:15:00Z')",
    ['"2026-01-05T08:15:00.000Z"', '"2026-01-05 09:15+01"', '"2026-01-05T02:45:00-0530"'],
    ['"2026-01-05T08:15:00.000001Z"', '"2026-01-05T08:15:00+01:00"'],
  ],
  [
    "timestamp(value.n) > '2026-01-05'",
    ['"2026-01-05T00:00:00.000000001Z"', '"2026-01-04T23:30:00-01:00"'],
    ['"2026-01-05T00:30:00+01:00"', '"2026-01-05"'],
  ],
  ["value.n == '2026-01-05T08:15'", ['"2026-01-05T08:15:00.000"'], ['"2026-01-05T08:16:00"']],
  ["timestamp(value.n) + duration('1s') == timestamp(61)", ["60"], ["61"]],
])("the filter %s", (expression, matching, others) => {
  const filter = filterOf(expression);
  const results = [...matching, ...others].map((json) =>
    filter.matches(recordOf({ value: `{"n":${json}}` })),
  );
  expect(filter.firstError).toBeNull();
  expect(results).toEqual([...matching.map(() => true), ...others.map(() => false)]);
});

test.each([
  ["value.n == 1", '"ACTIVE"', 'Cannot compare the text "ACTIVE" with the number 1. Write'],
  ["value.n != 1", '""', "Cannot compare"],
  ["value.n == 0", '"0e123456"', "Cannot compare"],
  ["value.n in [1, null]", '"ACTIVE"', "Cannot compare"],
  ["value.n == [1]", '["ACTIVE"]', "Cannot compare"],
  ["value.n == 'a'", '{"string":"a"}', "Cannot compare an object"],
  ["value.?n == 1", "1", "orValue()"],
  ["value.n == true", "1", "Cannot compare"],
  ["value.n == '2026-01-05T08:15:00Z'", "1767600900000", "timestamp(SECONDS)"],
  ["value.n > '2026-01-05T08:15:00Z'", '"2026-01-05T08:15:00"', "time zone"],
  ["timestamp(value.n) > timestamp(0)", '"2026-01-05T08:15:00.000"', "time zone"],
  ["timestamp(value.n) > timestamp(0)", '"2026-02-30T08:15:00Z"', "timestamp() needs"],
  ["value.n > '2026-01-05T08:15:00Z'", '"01/06/2026"', "Cannot compare"],
  ["value.n + value.n > 20", '"7"', "int()"],
  ["value.n * 2 > 20", '"7"', "int()"],
  ["value.user_id == 7", "7", "userId"],
])("the filter %s fails for %s with advice", (expression, json, advice) => {
  const filter = filterOf(expression);
  expect(filter.matches(recordOf({ value: `{"n":${json}}` }))).toBe(false);
  expect(filter.firstError).toContain(advice);
});

test("a filter refuses a value that is nested too deeply", () => {
  const filter = filterOf("value.n != null");
  const valueOf = (levels: number) => `{"n":${"[".repeat(levels)}1e30${"]".repeat(levels)}}`;
  expect(filter.matches(recordOf({ value: valueOf(1_999) }))).toBe(true);
  expect(filter.matches(recordOf({ value: valueOf(100_000) }))).toBe(false);
  expect(filter.firstError).toContain("more than 2000 levels");
});

test("keys, headers and values without fields compare with numbers", () => {
  const headers = [{ key: "n", value: Buffer.from("3") }];
  const filter = filterOf("key == 7 && headers.n == 3 && value == 42");
  expect(filter.matches(recordOf({ key: "7", value: "42", headers }))).toBe(true);
});

test.each([null, "a", '{"id":1}', Uint8Array.of(0, 0, 0, 7), Uint8Array.of(255)])(
  "the key %j is not 'test'",
  (key) => expect(filterOf("key != 'test' && 'test' != key").matches(recordOf({ key }))).toBe(true),
);

test("the parts of a time do not depend on the machine's time zone", () => {
  vi.stubEnv("TZ", "America/New_York");
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const expression of [
    "timestamp('2026-03-08T01:30:00Z').getHours('Europe/Berlin') == 2",
    "timestamp('2026-07-01T12:00:00Z').getDayOfYear() == 181",
    "timestamp('2026-06-30T23:00:00Z').getDayOfYear('Asia/Tokyo') == 181",
    "duration('2h').getHours() == 2",
  ]) {
    expect([expression, filterOf(expression).matches(recordOf({}))]).toEqual([expression, true]);
  }
});

test("has() is false for values without fields", () => {
  const filter = filterOf("has(value.n) && value.n > 1");
  for (const value of [null, "text", "{broken", "{}"]) {
    expect(filter.matches(recordOf({ value }))).toBe(false);
  }
  expect(filter.firstError).toBeNull();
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
  ["ZU\u0308RICH", "Zürich"],
  ["zürich", '{"city":"Zu\\u0308rich"}'],
  ["STRASSE", "Straße"],
  ["ΟΔΟΣ", "οδοσήμανση"],
  ['"id": 7, "tags": [ 1 ]', '{"id":7,"tags":[1]}'],
  ['"id":7', '{"id" : 7}'],
  ["one two", "one\n  two"],
  ["oneU+200Btwo\\n", "one\u200btwo\n"],
  ["FF 00 1a", Uint8Array.of(1, 0xff, 0, 0x1a)],
])("the search for %s finds it however it is written", (search, value) => {
  const matcher = new Matcher({ search });
  expect(matcher.matches(recordOf({ value }))).toBe(true);
  expect(matcher.matches(recordOf({ value: '{"a":"\\\\u00fc \\q"}' }))).toBe(false);
});

test.each([
  ["is land", '{"a":"island"}'],
  ["island", '{"a":"is land"}'],
  [" land", '{"a":"island"}'],
  ["a, b", "a,b"],
  ["a.c", "abc"],
  ["cafe", "café"],
  ["61", "a"],
])("the search for %j does not find %j", (search, value) => {
  expect(new Matcher({ search }).matches(recordOf({ value }))).toBe(false);
});
