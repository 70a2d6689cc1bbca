import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseJson, stringifyJson } from "../src/exact-json.ts";

const compact = (text: string) => stringifyJson(parseJson(text, "The text"));

test("any JSON text keeps its value and loses its white space", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 3 }), (value) => {
      expect(compact(JSON.stringify(value, null, 2))).toBe(JSON.stringify(value));
    }),
  );
});

test("numbers and the order of keys are preserved", () => {
  const text = '{"2":9223372036854775807,"1":1.10,"__proto__":-0}';
  expect(compact(text)).toBe(text);
});

test.each(["", "{", "[1,]", '{"a" 1}', "{a:1}", '"\\x"', '"a', "01", "1.", "nul", "[] []"])(
  "%j is refused with a position",
  (text) => expect(() => compact(text)).toThrow(/^The text is not valid JSON: .* position \d+$/),
);
