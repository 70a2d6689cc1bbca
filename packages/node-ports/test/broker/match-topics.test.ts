import { isFailure } from "@sordini/base";
import * as fc from "fast-check";
import { RE2JS } from "re2js";
import { expect, test } from "vitest";
import { matchTopics, patternLengthMax } from "../../src/broker/match-topics.ts";
import { expandedLengthOf } from "../../src/broker/pattern-length.ts";

const names = ["flights", "flights.late", "trains"];

test.each([
  { pattern: "flights", matches: ["flights"] },
  { pattern: "flights.*", matches: ["flights", "flights.late"] },
  { pattern: "(?i)TRAINS|ships", matches: ["trains"] },
  { pattern: "\\x66lights|\\\\p", matches: ["flights"] },
  { pattern: "", matches: [] },
])("$pattern is matched as a whole", ({ pattern, matches }) => {
  expect(matchTopics(pattern, names)).toEqual(matches);
  expect(matchTopics(pattern, names)).toEqual(matches); // This call uses the cache.
});

test.each([
  "(",
  "a(?=b)",
  "a".repeat(patternLengthMax + 1),
  "a".repeat(10_000_000),
  "(abc){801}",
  "(abcdefgh)(?i){1000}",
  "(?i)[B-\u{1e942}]",
  "(?i)[B-\\x{1e942}]",
  "\\pL",
  "[\\P{Greek}]",
  "(.?){1000}".repeat(99),
])("%.20s is refused", (pattern) => {
  const result = matchTopics(pattern, names);
  expect(isFailure(result) && result.error).toBe("INVALID_REGULAR_EXPRESSION");
  expect(isFailure(result) && result.message.length).toBeLessThan(2_000);
});

test.each([
  Array.from({ length: 100 }, (_, i) => `(^company\\.production\\.service${i}\\..*)`).join("|"),
  "^logs\\.\\w{1,128}",
  "^[a-zA-Z0-9._-]{1,249}\\.\\w{1,64}(\\.v\\d{1,3}){0,8}$x",
  "a".repeat(patternLengthMax),
  "(abc){800}",
])("%.30s is accepted", (pattern) => {
  expect(matchTopics(pattern, names)).toEqual([]);
});

test("the expanded length bounds the size of the compiled pattern", async () => {
  const syntax = String.raw`( ( ) ) (?: (?i) abc [ ] [^ - \d \] \( [:alpha:] \Q \E | * ? !`;
  const tokens = `${syntax} {30} {2,40} {20,} {0}`;
  const patterns = fc.array(fc.constantFrom(...tokens.split(" ")), { maxLength: 12, size: "max" });
  const property = fc.property(patterns, (parts) => {
    const pattern = `(${parts.join("")}){9}`;
    if (isFailure(matchTopics(pattern, []))) return;
    const sizeMax = 3 * expandedLengthOf(pattern) + 4;
    expect(RE2JS.compile(pattern).programSize()).toBeLessThanOrEqual(sizeMax);
  });
  await fc.assert(property, { numRuns: 1_000 });
});

test("a pattern that would backtrack exponentially is matched quickly", () => {
  const name = `${"a".repeat(240)}!`;
  const before = performance.now();
  expect(matchTopics("(a+)+(a+)+(a|aa)*", [name])).toEqual([]);
  expect(performance.now() - before).toBeLessThan(1_000);
});
