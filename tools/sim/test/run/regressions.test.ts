import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseRegressions } from "./regressions.ts";

const root = join(import.meta.dirname, "../../../..");
const file = join(import.meta.dirname, "../../regressions.json");
const valid = { seed: 1, invariant: "I8", found: "It was wrong.", test: "it is right" };

function parse(...entries: readonly object[]) {
  return parseRegressions(JSON.stringify(entries));
}

describe("regressions.json", () => {
  test("is valid, and each entry names an existing test or golden script", () => {
    const tests = globSync("{packages,tools}/*/test/**/*.test.ts", { cwd: root });
    const sources = tests.map((path) => readFileSync(join(root, path), "utf8"));
    const named = parseRegressions(readFileSync(file, "utf8")).map((regression) => regression.test);
    const scripts = globSync("{packages,tools}/*/testdata/**/*.txt", { cwd: root });
    const absent = named.filter(
      (name) =>
        !sources.some((source) => source.includes(`"${name}"`)) &&
        !scripts.some((path) => path.endsWith(`/${name}.txt`)),
    );
    expect(absent).toEqual([]);
  });

  test("errors name the invalid field and the expected value", () => {
    expect(parse(valid)).toEqual([valid]);
    expect(() => parse({ ...valid, seed: "1" })).toThrow(
      'regressions.json[0].seed: expected a whole number, not "1"',
    );
    expect(() => parse({ ...valid, invariant: "i8" })).toThrow(/invariant: expected I8, L3, /);
    expect(() => parse({ ...valid, found: "bad" })).toThrow(/found: expected a sentence/);
    expect(() => parse({ ...valid, test: "" })).toThrow(/test: expected the name of a scenario/);
    expect(() => parse({ ...valid, note: "" })).toThrow(/note: expected one of seed, invariant, /);
    expect(() => parse(valid, valid)).toThrow("regressions.json[1].seed: 1 is in the list already");
    expect(() => parseRegressions("{}")).toThrow("regressions.json: expected a list");
  });
});
