import { expect, test } from "vitest";
import { Filter } from "../src/index.ts";
import { recordOf } from "./records.ts";

const filterOf = (expression: string) => new Filter(expression, { limitsSize: false });
const anyOf = (count: number) =>
  Array.from({ length: count }, (_, n) => `value.n == ${n}`).join(" || ");

test("a filter may list hundreds of alternatives", () => {
  const filter = filterOf(anyOf(990));
  const matches = (n: number) => filter.matches(recordOf({ value: `{"n":${n}}` }));
  expect([matches(0), matches(989), matches(990), filter.firstError]).toEqual([
    true,
    true,
    false,
    null,
  ]);
});

test.each([
  ["alternatives", anyOf(1_001)],
  ["conditions", `${"true && ".repeat(15_000)}true`],
  ["negations", `${"!".repeat(50_000)}true`],
])("a filter with too many %s is refused with the limit", (_, expression) => {
  expect(() => filterOf(expression)).toThrow("more than 1000 levels of operators. ");
});
