import { checkHistory } from "@sordini/toolkit/history";
import { expect, test } from "vitest";
import type { CalmChange } from "../../src/runner/leader-watch.ts";
import { describeReport, type RunOutcome, reportOf } from "../../src/runner/report.ts";
import { runOutcome } from "./outcome.ts";

const goodHistory = checkHistory([
  { kind: "sent", atMs: 0, name: 0, producer: 0 },
  { kind: "acknowledged", atMs: 1, name: 0, partition: 0, offset: 0 },
  { kind: "read", atMs: 2, reader: "r", partition: 0, offset: 0, name: 0 },
]);

function violations(changes: Partial<RunOutcome>): readonly string[] {
  return reportOf(runOutcome(changes), goodHistory).violations;
}

test("a successful run has no violations", () => {
  const report = reportOf(runOutcome(), goodHistory);
  expect(report).toMatchObject({
    acknowledged: 1,
    lost: 0,
    kills: 1,
    faults: { kill: 1, pause: 1 },
    episodes: 2,
    leaderChanges: 1,
    falseFailovers: 0,
    failoverP50Ms: 150,
    pauseMsMax: 150,
    violations: [],
    recovery: {
      kill: {
        count: 1,
        sinceFaultP50Ms: 150,
        sinceFaultP99Ms: 150,
        sinceHealP50Ms: 10,
        sinceHealP99Ms: 10,
      },
    },
  });
  expect(describeReport(report)).toContain("All checks passed.");
});

const [killed] = runOutcome().episodes;
const missed = killed && {
  ...killed,
  faults: killed.faults.map((span) => ({ ...span, happened: false, proof: "it was down" })),
};

test.each<[string, Partial<RunOutcome>, string]>([
  ["an early end", { abortError: "no leader" }, "the run ended early: no leader"],
  [
    "a failed final read",
    { readError: "no leader" },
    "the final read failed, so records reported as lost may exist: no leader",
  ],
  [
    "a send that failed",
    { failed: 2, lastFailure: "UNKNOWN_TOPIC_OR_PARTITION" },
    "2 sends failed: UNKNOWN_TOPIC_OR_PARTITION",
  ],
  [
    "a fault without effect",
    { episodes: missed === undefined ? [] : [missed] },
    "a fault had no effect: kill -9 node 1 (a leader): it was down",
  ],
  [
    "a slow recovery",
    { episodes: [{ label: "kill", faults: [], afterHealMs: 8001, rejoinMs: 9000 }] },
    "writes resumed only 8001 ms after kill was healed",
  ],
  [
    "a violation of a workload",
    { verdicts: [{ figures: {}, rows: [], violations: ["a job was lost"] }] },
    "a job was lost",
  ],
  [
    "a difference between replicas",
    { convergence: { partitions: 1, bytes: 5, differences: ["a and b first differ at byte 5"] } },
    "Convergence: a and b first differ at byte 5",
  ],
])("%s is a violation", (_name, changes, violation) => {
  expect(violations(changes)).toEqual([violation]);
});

test("a history without acknowledgements is a violation", () => {
  const { violations: found } = reportOf(runOutcome(), checkHistory([]));
  expect(found).toEqual(["no record was acknowledged"]);
});

const calmChanges: CalmChange[] = [
  { atMs: 100, what: "node 2 became the active controller, term 3", isFailover: true },
  { atMs: 200, what: "node 1 became leader of partition 0, epoch 4", isFailover: false },
];

test("false failovers fail a run without faults, and are only counted in other runs", () => {
  expect(violations({ calmChanges, episodes: [] })).toEqual([
    "false failover: node 2 became the active controller, term 3",
  ]);
  expect(reportOf(runOutcome({ calmChanges }), goodHistory)).toMatchObject({
    leaderChangesWhileCalm: 2,
    falseFailovers: 1,
    violations: [],
  });
});
