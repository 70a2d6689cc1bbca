import { expect, test } from "vitest";
import { checkGroup } from "../../../src/workloads/groups/checkers.ts";
import { historyOf } from "./history-of.ts";

const readTwo = "log ends 2; a assigned 0 1; a processed 0 0 1";

test("uncommitted records may be processed again after a crash", () => {
  const history = historyOf(`${readTwo}; log stored 0 1; a committed 0 1; a killed;
    b assigned 0 2; b processed 0 1; log stored 0 2`);
  expect(checkGroup(history)).toEqual({
    processed: 2,
    repeated: 1,
    skipped: 0,
    commits: 2,
    regressions: 0,
    violations: [],
  });
});

test("skipped records and regressing commits are counted", () => {
  const history = historyOf(`${readTwo}; log stored 0 2; log stored 0 1; log ends 5`);
  expect(checkGroup(history)).toMatchObject({ skipped: 3, regressions: 1 });
});

test.each([
  "a assigned 0 1; a released 0; b assigned 0 2",
  "a assigned 0 1; b assigned 1 1",
  "a assigned 0 1; step broker; wait 5000; b assigned 0 2",
  `${readTwo}; step pause a; wait 5000; b assigned 0 2; step resume a; a processed 0 1`,
  `${readTwo}; log stored 0 0; log stored 0 2; log stored 0 2`,
])("accepts %s", (text) => {
  expect(checkGroup(historyOf(text)).violations).toEqual([]);
});

test.each([
  ["a assigned 0 1; a killed; b assigned 0 1", "a and b both own partition 0 in epoch 1"],
  ["step broker; wait 5000; a assigned 0 1; b assigned 0 1", "both own partition 0 in epoch 1"],
  ["a assigned 0 1; b assigned 0 2", "b was assigned partition 0 at 10 while a owned it"],
  ["a assigned 0 1; step pause c; wait 5000; b assigned 0 2", "while a owned it"],
  ["a assigned 0 1; step pause a; wait 3000; b assigned 0 2", "while a owned it"],
  ["a assigned 0 1; step broker; wait 3000; b assigned 0 2", "while a owned it"],
  ["a assigned 0 1; step broker; wait 5000; step join; b assigned 0 2", "while a owned it"],
  [`${readTwo}; a released 0; a processed 0 1`, "a processed partition 0 at 40 without owning it"],
  ["log ends 3; a assigned 0 1; a processed 0 0 2 1", "a skipped 1 to 1 of partition 0"],
  [`${readTwo}; log ends 3`, "partition 0 ends at 3 but was processed up to 2"],
  [`log stored 0 2; ${readTwo}`, "2 of partition 0 was committed before 1 was processed"],
  [`${readTwo}; log stored 0 2; log stored 0 1`, "partition 0 went from 2 to 1"],
  [`${readTwo}; a committed 0 2`, "commit 2 of partition 0, acknowledged to a, is lost"],
  [
    `${readTwo}; log stored 0 2; a committed 0 2; a killed; b assigned 0 2; b processed 0 1`,
    "b began partition 0 at 1, below commit 2",
  ],
])("rejects %s", (text, violation) => {
  expect(checkGroup(historyOf(text)).violations).toEqual([expect.stringContaining(violation)]);
});
