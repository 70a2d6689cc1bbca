import type { RunOutcome } from "../../src/runner/report.ts";

/** Returns the outcome of a four-second run with a kill followed by a pause. */
export function runOutcome(changes: Partial<RunOutcome> = {}): RunOutcome {
  const kill = {
    kind: "kill",
    text: "kill -9 node 1 (a leader)",
    fromMs: 500,
    toMs: 900,
    proof: "process 1 exited and was replaced by 2",
    happened: true,
    recoveryMs: 150,
  };
  const pause = {
    kind: "pause",
    text: "pause node 2 (a follower)",
    fromMs: 2000,
    toMs: 2300,
    proof: "process state T until SIGCONT",
    happened: true,
    recoveryMs: 20,
  };
  return {
    options: {
      recordsPerSecond: 10,
      seed: 1,
      durability: "fsync",
      client: "sordini",
    },
    skipped: [],
    episodes: [
      { label: "kill", faults: [kill], afterHealMs: 10, rejoinMs: 60 },
      { label: "pause", faults: [pause], afterHealMs: 30, rejoinMs: 40 },
    ],
    startMs: 300,
    durationMs: 4000,
    sent: 1,
    failed: 0,
    lastFailure: "",
    tailRestarts: 0,
    calmMs: 2500,
    calmChanges: [],
    leaders: new Map([
      [
        0,
        [
          { fromMs: 0, nodeId: 1, epoch: 1 },
          { fromMs: 600, nodeId: 2, epoch: 2 },
        ],
      ],
    ]),
    controllers: [{ fromMs: 0, nodeId: 1, epoch: 1 }],
    seconds: [
      { acknowledged: 10, p50Ms: 2, p99Ms: 5 },
      { acknowledged: 0, p50Ms: null, p99Ms: null },
      { acknowledged: 20, p50Ms: 3, p99Ms: 900 },
      { acknowledged: 10, p50Ms: 2, p99Ms: 4 },
    ],
    convergence: { partitions: 1, bytes: 100, differences: [] },
    historyPath: "h.jsonl",
    reportPath: "r.html",
    abortError: null,
    readError: null,
    verdicts: [],
    ...changes,
  };
}
