import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

// These tests check that every scenario in docs/security-tests.md has a test, or a reason for none.

const scenarioCount = 28;
const read = (path: string): string => readFileSync(join(import.meta.dirname, "..", path), "utf8");

const rows = Array.from(
  read("docs/security-tests.md").matchAll(/^\| (S\d+) \|[^|]+\|[^|]+\| ([^|]+) \|$/gm),
  ([, scenario = "", where = ""]) => [scenario, where] as const,
);

/** Returns the scenarios with which the titles in a test file start, as in "S8, S9: ...". */
function scenariosIn(source: string): string[] {
  const titles = source.matchAll(/[([]\s*["`](S\d+(?:, S\d+)*): /g);
  return [...titles].flatMap(([, numbers = ""]) => numbers.split(", "));
}

test("the table lists every scenario once", () => {
  const expected = Array.from({ length: scenarioCount }, (_, index) => `S${index + 1}`);
  expect(rows.map(([scenario]) => scenario)).toEqual(expected);
});

test.each(rows)("scenario %s has a test, or a reason why it does not apply", (scenario, where) => {
  const [, path] = /^`(\S+\.test\.ts)`$/.exec(where) ?? [];
  const hasTest = path !== undefined && scenariosIn(read(path)).includes(scenario);
  const hasReason = /^Does not apply, because .+\.$/.test(where);
  expect(hasTest || hasReason).toBe(true);
});

test("only the start of a title counts", () => {
  const source = 'test("S1, S2: a", f); test("b (S3: c)", f); // S4: d';
  expect(scenariosIn(source)).toEqual(["S1", "S2"]);
});
