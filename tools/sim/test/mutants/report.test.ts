import { expect, test } from "vitest";
import type { SearchResult } from "../../src/mutants/search.ts";
import { describeSearch, describeProgress, searchAsJson } from "../../src/mutants/report.ts";
import { offByOne } from "./mutants.ts";

const finding = { seed: 3, caughtBy: "I6", text: "counted 2 of 3\nand more" };
const caught = { mutant: offByOne, finding, error: null, seedCount: 3, elapsedMs: 1_234.5 };
const survivor = { ...caught, mutant: { ...offByOne, name: "x" }, finding: null, seedCount: 5_000 };
const error = "mutant y: its fragment occurs 0 times";
const stale = { ...survivor, mutant: { ...offByOne, name: "y" }, error, seedCount: 0 };
const result: SearchResult = {
  results: [caught, survivor, stale],
  baselineFailures: [{ seed: 4, caughtBy: "crash", text: "a real bug", focusOf: null }],
};

test("the report has a table and lists what went wrong", () => {
  expect(describeSearch(result)).toBe(`\
| bug          | breaks | caught by | seeds |  time |
| ------------ | -----: | --------: | ----: | ----: |
| counts-wrong |     I6 |        I6 |     3 | 1.2 s |
| x            |     I6 |  SURVIVED |  5000 | 1.2 s |
| y            |     I6 |   NOT RUN |     0 | 1.2 s |

1 of 3 planted bugs caught
survived: x: The count is wrong.
not run: y: mutant y: its fragment occurs 0 times
seed 4 fails without any planted bug: crash: a real bug`);
});

test("progress is one line per mutant", () => {
  expect(describeProgress(caught)).toBe("counts-wrong: I6 at seed 3: counted 2 of 3");
  expect(describeProgress(survivor)).toBe("x: survived 5000 seeds");
  expect(describeProgress(stale)).toBe(`y: cannot be run: ${error}`);
});

test("the JSON report has the same results", () => {
  expect(searchAsJson(result)).toMatchObject({
    mutants: [
      { name: "counts-wrong", caughtBy: "I6", seeds: 3, elapsedMs: 1235 },
      { name: "x", caughtBy: null, text: null, error: null, seeds: 5000 },
      { name: "y", caughtBy: null, error },
    ],
    survived: 1,
    baselineFailures: [{ seed: 4, scenario: { seed: 4 } }],
  });
});
