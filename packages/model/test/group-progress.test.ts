import { expect, test } from "vitest";
import {
  effectOf,
  explainReset,
  findProblems,
  needsAttention,
  needsReadings,
  type PartitionProgress,
  timeLagOf,
} from "../src/group-progress.ts";

const healthy: PartitionProgress = {
  topic: "orders",
  partition: 0,
  offset: 7,
  endOffset: 10,
  lag: 3,
  lagMs: 100,
  commitAgeMs: 100,
  isAssigned: true,
  recordOffset: 7,
  isBehindTransaction: false,
};
const old = { lagMs: 60_000, commitAgeMs: 60_000 };
const noCommit = { offset: null, commitAgeMs: null, lag: 10 };
const keys = { waitingKeys: 2, frontier: 9 };

test.each<[Partial<PartitionProgress>, string[]]>([
  [{}, []],
  [old, ["stalled!"]],
  [{ ...old, isAssigned: false }, ["noConsumer"]],
  [{ ...old, isAssigned: false, commitAgeMs: 100 }, []],
  [{ ...old, isAssigned: false, lagMs: 100 }, []],
  [{ ...old, isAssigned: false, commitAgeMs: 6 * 3_600_000 }, []],
  [{ ...old, lagMs: 0 }, []],
  [{ ...old, commitAgeMs: 0 }, []],
  [{ lagMs: null, commitAgeMs: null }, []],
  [keys, ["waitingKeys"]],
  [{ ...keys, lagMs: 60_000 }, ["waitingKeys!"]],
  [{ ...keys, ...old }, ["stalled!"]],
  [noCommit, ["neverCommitted"]],
  [{ ...noCommit, lagMs: 60_000 }, ["neverCommitted!"]],
  [{ ...noCommit, lagMs: null }, ["neverCommitted!"]],
  [{ ...noCommit, lagMs: 0, hasNoRecords: true }, []],
  [{ ...noCommit, lag: 0 }, []],
  [{ ...noCommit, isAssigned: false }, ["uncommitted"]],
  [{ ...noCommit, lag: null, endOffset: null }, ["uncommitted"]],
  [{ lag: null, endOffset: null, lagMs: null }, []],
  [{ ...old, offset: 2 }, ["stalled!", "deleted!"]],
  [{ offset: 6 }, ["deleted"]],
  [{ offset: 10, lag: 0, lagMs: 0 }, []],
  [{ offset: 500, lag: 0, lagMs: 0 }, ["beyondEnd!"]],
  [{ offset: 500, lag: null, endOffset: null, lagMs: null }, []],
])("a partition with %j has the problems %j", (fields, expected) => {
  const problems = findProblems([{ ...healthy, ...fields }]);
  expect(problems.map((each) => each.kind + (needsAttention(each) ? "!" : ""))).toEqual(expected);
});

test("a partition without a commit is no alarm if the group commits in the topic", () => {
  const problems = findProblems([healthy, { ...healthy, ...noCommit, partition: 1 }]);
  expect(problems).toMatchObject([{ kind: "uncommitted", partition: 1, offset: 0, count: 10 }]);
});

test.each<[Partial<PartitionProgress>[], number | null]>([
  [[], null],
  [[{}, { lagMs: 900 }], 900],
  [[{}, { lagMs: null }], null],
  [[{ lag: 0, lagMs: 0 }], 0],
  [[{}, { ...noCommit, lagMs: 900 }], 900],
  [[{ ...noCommit, lagMs: 900 }], 900],
  [[{}, { ...noCommit, lagMs: null, isAssigned: false }], 100],
  [
    [
      { lag: 0, lagMs: 0 },
      { ...noCommit, lagMs: null, isAssigned: false },
    ],
    null,
  ],
])("a group with the partitions %j has the time lag %j", (fields, expected) => {
  const partitions = fields.map((each, partition) => ({ ...healthy, ...each, partition }));
  expect(timeLagOf({ partitions, problems: findProblems(partitions) })).toBe(expected);
});

test("commits that leave the lag unchanged for a minute are no progress", () => {
  const partitions = [{ ...healthy, lagMs: 90_000 }];
  const kindsAfter = (...lags: (number | null)[]) => {
    const readings = lags.map((lag, index) => ({ timeMs: index * 30_000, lag }));
    return findProblems(partitions, readings).map(({ kind }) => kind);
  };
  expect([needsReadings(partitions), needsReadings([healthy])]).toEqual([true, false]);
  expect(kindsAfter(3, 3, 3)).toEqual(["stalled"]);
  const readings = [0, 60_000].map((timeMs) => ({ timeMs, lag: 3 }));
  const left = [{ ...healthy, lagMs: 90_000, isAssigned: false }];
  expect(findProblems(left, readings)).toMatchObject([{ kind: "noConsumer" }]);
  expect(kindsAfter(4, 3, 3)).toEqual([]);
  expect(kindsAfter(3, null, 3)).toEqual([]);
});

test.each([
  [{ previousOffset: null, startOffset: 20, offset: 120 }, [100, 0, 0]],
  [{ previousOffset: null, startOffset: 20, offset: 20 }, [0, 0, 0]],
  [{ previousOffset: 10, startOffset: 60, offset: 60 }, [0, 0, 50]],
  [{ previousOffset: 10, startOffset: 60, offset: 70 }, [10, 0, 50]],
  [{ previousOffset: 10, startOffset: 0, offset: 4 }, [0, 6, 0]],
  [{ previousOffset: 10, previousFrontier: 30, startOffset: 0, offset: 11 }, [1, 19, 0]],
])("the reset %j skips, repeats and has lost %j", (row, [skipped, repeated, lost]) => {
  expect(effectOf([row])).toEqual({ skipped, repeated, lost });
});

test("a reset that changes nothing says so", () => {
  expect(explainReset([{ previousOffset: 5, startOffset: 0, offset: 5 }])).toBe(
    "The group will skip and repeat no records.",
  );
});
