import { expect, test } from "vitest";
import { verdictOf } from "../src/rows/scenarios/verdict.ts";

const ideal = { succeeded: 10, dead: 0, starts: 10 };

test.each([
  [{}, {}, "equal"],
  [{ starts: 11 }, {}, "WORSE"],
  [{ starts: 9 }, {}, "WORSE"],
  [{ starts: 20 }, { dead: 1 }, "better"],
  [{ succeeded: 9 }, { dead: 5, starts: 50 }, "WORSE"],
])("an outcome with %j against one with %j is %s", (ours, theirs, verdict) => {
  const outcomes = { ours: { ...ideal, ...ours }, theirs: { ...ideal, ...theirs }, ideal };
  expect(verdictOf(outcomes)).toBe(verdict);
});
