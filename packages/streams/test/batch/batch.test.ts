import * as fc from "fast-check";
import { test } from "vitest";
import { anyChain } from "./chains.ts";
import { type Case, casesOf, expectBatchResults } from "./property.ts";

// The full tier runs many more cases of this property.
test("I82: the results of any chain of operators equal a batch computation", async () => {
  await fc.assert(fc.property(casesOf(anyChain), expectBatchResults), { numRuns: 15 });
});

const plain = {
  partitions: 1,
  graceMs: 0,
  seed: 0,
  firstMs: 100,
  pauseMs: 25,
  lags: null,
  futureIndexes: [],
};
const draw = (source: number, advanceMs: number | "pause", key = "a") =>
  ({ source, key, advanceMs, delayMs: 0, next: "catch up" }) as const;

test("a record does not cancel an earlier timer while a merged topic is behind", () =>
  expectBatchResults({ ...plain, chain: ["merge", "silence"], draws: [draw(0, 0), draw(1, 25)] }));

const examples: Record<string, Case> = {
  "a result is emitted after its own time": {
    ...plain,
    chain: ["tumbling", "changingTable"],
    draws: [draw(0, 0), draw(1, 1)],
  },
  "a producer lags behind a join with a table": {
    ...plain,
    chain: ["changingTable"],
    lags: [5, 0],
    draws: [draw(1, 0), draw(0, 1)],
  },
  "a record after a long pause precedes earlier timers": {
    ...plain,
    chain: ["silence"],
    pauseMs: 3_600_000,
    draws: [draw(0, 0), draw(0, "pause")],
  },
  "only some inputs of a processor are repartitioned": {
    ...plain,
    chain: ["keyBy", "merge", "silence"],
    draws: [draw(0, 0), draw(0, 0), draw(1, 25, "c")],
  },
};

test("a record from the future does not reorder the records before it", () =>
  expectBatchResults({
    ...plain,
    chain: ["keyBy", "rekeyedTable"],
    partitions: 2,
    seed: 1251867306,
    firstMs: 1_700_000_000_000,
    lags: [0],
    draws: "aaaaTaaadaaad".split("").map((key, index) => ({
      ...(key === "T" ? draw(1, 0) : draw(0, 0, key)),
      next: index === 9 || index === 12 ? "catch up" : "send",
    })),
    futureIndexes: [12],
  }));

test("records from the future do not reorder those of a merged topic", () =>
  expectBatchResults({
    ...plain,
    chain: ["merge", "keyBy", "rekeyedTable"],
    partitions: 2,
    seed: 1251867306,
    firstMs: 1_700_000_000_000,
    lags: [0],
    draws: [0, 0, 1, 0, 0, 2, 2, 0, 0, 0, 0, 0, 1].map((source, index) => ({
      ...draw(source, 0, "aaaddaaddaaaa".charAt(index)),
      next: index === 9 ? "catch up" : "send",
    })),
    futureIndexes: [0, 1, 12],
  }));

test.each(Object.entries(examples))("the results are the same if %s", (_, subject) =>
  expectBatchResults(subject),
);
