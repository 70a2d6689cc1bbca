import { expect, test } from "vitest";
import { compare } from "../../src/workloads/comparison.ts";

const expected = new Map(Object.entries({ a: { sum: 1 }, b: { sum: 2 }, c: { sum: 3 } }));

test("the expected results pass in any order", () => {
  expect(compare([...expected].reverse(), expected).violations).toEqual([]);
});

test("missing, extra, repeated and different results are all reported", () => {
  const actual = [
    ["a", { sum: 1 }],
    ["a", { sum: 1 }],
    ["b", { sum: 4 }],
    ["d", null],
  ] as const;
  expect(compare(actual, expected)).toEqual({
    missing: 1,
    extra: 1,
    repeated: 1,
    different: 1,
    violations: [
      'a is repeated: {"sum":1}',
      'b is different: {"sum":4} instead of {"sum":2}',
      "d is extra: null",
      'c is missing: {"sum":3}',
    ],
  });
});
