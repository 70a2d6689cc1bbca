import { checkHistory } from "@sordini/toolkit/history";
import { expect, test } from "vitest";
import { percentile } from "../src/support/metrics.ts";
import type { Kill } from "../src/nemesis.ts";
import { type ChaosOutcome, describeReport, reportOf } from "../src/report.ts";

const kill: Kill = {
  nodeIds: [1],
  affected: [0],
  acknowledgedBefore: 5,
  failoverMs: 120.4,
  rejoinMs: 400,
};

const goodRun: ChaosOutcome = {
  options: {
    kills: 1,
    target: "controller",
    recordsPerSecond: 10,
    seed: 1,
    durability: "fsync",
    client: "sordini",
    historyPath: null,
  },
  kills: [kill],
  startMs: 300,
  durationMs: 9,
  sent: 1,
  failed: 0,
  lastFailure: "",
  tailRestarts: 0,
  historyPath: "h.jsonl",
  abortError: null,
  readError: null,
};

const goodHistory = checkHistory([
  { kind: "sent", atMs: 0, name: 0, producer: 0 },
  { kind: "acknowledged", atMs: 1, name: 0, partition: 0, offset: 0 },
  { kind: "read", atMs: 2, reader: "r", partition: 0, offset: 0, name: 0 },
]);

function violations(changes: Partial<ChaosOutcome>): readonly string[] {
  return reportOf({ ...goodRun, ...changes }, goodHistory).violations;
}

test("a successful run has no violations", () => {
  const report = reportOf(goodRun, goodHistory);
  expect(report).toMatchObject({
    acknowledged: 1,
    read: 1,
    lost: 0,
    reordered: 0,
    duplicated: 0,
    kills: 1,
    startMs: 300,
    failoverP50Ms: 120,
    failoverP99Ms: 120,
    violations: [],
  });
  expect(describeReport(report)).toContain("All checks passed.");
});

test.each<[string, Partial<ChaosOutcome>, string]>([
  ["too few kills", { kills: [] }, "only 0 of 1 kills were completed"],
  [
    "no progress before a kill",
    { kills: [{ ...kill, acknowledgedBefore: 0 }] },
    "no progress: nothing was acknowledged before kill 1",
  ],
  [
    "a failed send during a controller failover",
    { failed: 2, lastFailure: "NOT_LEADER_OR_FOLLOWER" },
    "2 sends failed although only controllers were killed: NOT_LEADER_OR_FOLLOWER",
  ],
  ["an early end", { abortError: "no leader" }, "the run ended early: no leader"],
  [
    "a failed final read",
    { readError: "no leader" },
    "the final read failed, so records reported as lost may exist: no leader",
  ],
])("%s is a violation", (_name, changes, violation) => {
  expect(violations(changes)).toEqual([violation]);
});

test("a history without acknowledgements is a violation", () => {
  expect(reportOf(goodRun, checkHistory([])).violations).toEqual(["no record was acknowledged"]);
});

test("percentiles use the nearest rank", () => {
  const values = Array.from({ length: 20 }, (_, index) => 20 - index);
  expect(percentile(values, 0.5)).toBe(10);
  expect(percentile(values, 0.99)).toBe(20);
  expect(percentile([7], 0.5)).toBe(7);
  expect(percentile([], 0.5)).toBeNull();
});
