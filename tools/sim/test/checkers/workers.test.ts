import { expect, test } from "vitest";
import type { ObservedWorker, Run, WorkerHistory } from "../../src/checkers/workers/history.ts";
import { checkWorkers } from "../../src/checkers/workers/rules.ts";

function worker(given: Partial<ObservedWorker> = {}): ObservedWorker {
  const times = { closedMs: Infinity, abandonsMs: Infinity, diedMs: Infinity };
  return { id: 1, rateLimit: undefined, outages: [], ...times, ...given };
}

/** By default, a run takes a second in a healthy worker of its own, and succeeds. */
function run(startedMs: number, given: Partial<Run> = {}): Run {
  const times = { startedMs, endedMs: startedMs + 1_000 };
  return {
    job: "a",
    partition: 0,
    worker: worker(),
    attempt: 1,
    result: "success",
    ...times,
    ...given,
  };
}

function stalled(fromMs: number, toMs: number) {
  return { worker: worker({ outages: [{ kind: "stall", fromMs, toMs }] }) };
}

function crash(startedMs: number): Run {
  return run(startedMs, { result: "crash", worker: worker({ diedMs: startedMs + 1_000 }) });
}

function check(runs: Run[], given: Partial<WorkerHistory> = {}): void {
  checkWorkers({ lockMs: 3_000, attempts: 2, runs, changes: [], deadLetters: new Set(), ...given });
}

const dead = { deadLetters: new Set(["a"]) };
const moved = { changes: [{ partition: 0, kind: "leader change", fromMs: 10, toMs: 20 } as const] };
const expired = run(0, { ...stalled(0, 4_000), endedMs: 5_000 });
const failed = run(0, { result: "error" });
const postponed = run(0, { result: "postponement" });
const crashes = [0, 5_000, 10_000, 15_000].map(crash);
const besideCrashes = crashes.flatMap((each): Run[] => [
  { ...each, job: "b" },
  { ...each, result: "none" },
]);
const limited = worker({ rateLimit: { max: 2, durationMs: 100 } });
const startsAt = (...times: number[]) =>
  times.map((ms) => run(ms, { job: `${ms}`, worker: limited }));

test.each<[string, string, Run[], Partial<WorkerHistory>?]>([
  ["I104", "a repeat after a leader change", [run(0), run(500)], moved],
  ["I104", "a repeat after a short stall", [run(0, stalled(0, 700)), run(800)]],
  ["I104", "a repeat after a stall before the job", [run(5_000, stalled(0, 4_000)), run(5_500)]],
  [
    "I104",
    "a repeat after a later kill",
    [run(0, { worker: worker({ diedMs: 2_000 }) }), run(7_000)],
  ],
  [
    "I104",
    "a repeat after another worker's death",
    [run(0), { ...crash(0), job: "b" }, run(1_100)],
  ],
  ["I104", "two repeats for one expired lock", [expired, run(3_000), run(3_500)]],
  ["I104", "a repeat after a late success", [expired, run(6_000)]],
  ["I104", "two runs at once in one worker", [expired, run(4_000, { worker: expired.worker })]],
  ["I104", "a worker that forgets its success", [expired, run(5_001, { worker: expired.worker })]],
  ["I105", "a dead letter after a success", [run(0)], dead],
  ["I106", "a dead letter beside a crashing job", besideCrashes, dead],
  ["I106", "a dead letter after a postponement", [postponed], { ...dead, attempts: 1 }],
  ["I106", "endless crashes", [...crashes, crash(20_000), crash(25_000)]],
  ["I107", "a postponement that counts", [postponed, run(2_000, { attempt: 2 })]],
  ["I107", "a crash that counts", [crash(0), run(2_000, { attempt: 2 })]],
  ["I107", "an error that does not count", [failed, run(2_000)]],
  ["I108", "a burst across two fixed windows", startsAt(0, 90, 100, 110)],
])("%s reports %s", (...[invariant, , runs, given]) => {
  expect(() => check(runs, given)).toThrow(invariant);
});

test.each<[string, Run[], Partial<WorkerHistory>?]>([
  [
    "a dead letter after the last error",
    [failed, run(2_000, { attempt: 2, result: "error" })],
    dead,
  ],
  ["a dead letter after crashes alone", crashes, dead],
  ["a repeat after a postponement", [postponed, run(2_000)]],
  ["a repeat after an expired lock", [expired, run(3_000)]],
  ["a delivery that waited in a stalled worker", [run(3_000), run(4_000, stalled(0, 4_000))]],
  ["a worker at its rate limit", startsAt(0, 90, 100, 190)],
])("%s is legal", (...[, runs, given]) => {
  expect(() => check(runs, given)).not.toThrow();
});
