import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import { matchTopics } from "../../src/ports/match-topics.ts";

const names = ["flights", "flights.late", "trains"];

test.each([
  { pattern: "flights", fits: ["flights"] },
  { pattern: "flights.*", fits: ["flights", "flights.late"] },
  { pattern: "(?i)TRAINS|ships", fits: ["trains"] },
  { pattern: "\\x66lights|\\\\p", fits: ["flights"] },
  { pattern: "", fits: [] },
])("$pattern is matched as a whole", ({ pattern, fits }) => {
  expect(matchTopics(pattern, names)).toEqual(fits);
  expect(matchTopics(pattern, names)).toEqual(fits); // compiled by now
});

test.each([
  "(",
  "a(?=b)",
  "a".repeat(1_001),
  "a".repeat(10_000_000),
  "(.?){99}",
  "(?i)[B-\u{1e942}]",
  "(?i)[B-\\x{1e942}]",
  "\\pL",
  "[\\P{Greek}]",
  "(.?){1000}".repeat(99),
])("%.20s is refused", (pattern) => {
  const answer = matchTopics(pattern, names);
  expect(isFailure(answer) && answer.error).toBe("INVALID_REGULAR_EXPRESSION");
  expect(isFailure(answer) && answer.message.length).toBeLessThan(2_000);
});

test("no pattern takes long", () => {
  const name = `${"a".repeat(240)}!`;
  const before = performance.now();
  expect(matchTopics("(a+)+(a+)+(a|aa)*", [name])).toEqual([]);
  expect(performance.now() - before).toBeLessThan(1_000);
});
