import { lossesOf, neighborsOf, overlaps, type Run, type WorkerHistory } from "./history.ts";
import { reasonToRepeat } from "./rules.ts";

/** The situations in which I104 to I108 could have been violated, and the exemptions of I104. */
export const workerSituations = [
  "jobs kept beyond the lock duration",
  "jobs kept through a stall",
  "jobs kept through a disconnection",
  "jobs kept through a deployment",
  "jobs kept through a leader change",
  "jobs kept through a leader restart",
  "jobs kept through a leader crash",
  "jobs kept through a reassignment",
  "jobs repeated after a failure",
  "jobs repeated after a postponement",
  "jobs repeated after a dead worker",
  "jobs repeated after an expired lock",
  "jobs repeated after a shutdown's timeout",
  "jobs that succeeded in time",
  "jobs that succeeded in time at their last attempt",
  "jobs finished by a late success",
  "jobs that survived repeated crashes of a neighbor",
  "jobs dead after their own crashes",
  "jobs dead after their own errors",
  "jobs postponed at their last attempt",
  "jobs started at the rate limit",
] as const;

type Situation = (typeof workerSituations)[number];

/** A start this soon after the rate limit allows it has probably waited for the limit. */
const atLimitMs = 150;

/** Yields each occurrence of a situation in a complete history that has passed `checkWorkers`. */
export function* situationsOf(history: WorkerHistory): Generator<Situation> {
  for (const [job, runs] of Map.groupBy(history.runs, (run) => run.job)) {
    for (const [index, run] of runs.entries()) {
      const next = runs[index + 1];
      const reason = next && reasonToRepeat(run, next, history);
      if (reason) yield `jobs repeated after ${reason}`;
      if (lossesOf(run, history).length === 0) yield* situationsOfKept(run, history);
      else if (next === undefined && isLateSuccess(run, history))
        yield "jobs finished by a late success";
    }
    if (history.deadLetters.has(job)) {
      if (runs.some(isCrash)) yield "jobs dead after their own crashes";
      if (runs.at(-1)?.result === "error") yield "jobs dead after their own errors";
      continue;
    }
    const hit = runs.filter(
      (run) => run.result === "none" && neighborsOf(run, history).some(isCrash),
    );
    if (hit.length > 1) yield "jobs that survived repeated crashes of a neighbor";
  }
  for (const [{ rateLimit }, runs] of Map.groupBy(history.runs, ({ worker }) => worker)) {
    if (rateLimit === undefined) continue;
    for (const [index, { startedMs }] of runs.slice(rateLimit.max).entries()) {
      const allowedMs = (runs[index] as Run).startedMs + rateLimit.durationMs;
      if (startedMs < allowedMs + atLimitMs) yield "jobs started at the rate limit";
    }
  }
}

/** The run has no exemption, so another start during it would have been a violation. */
function* situationsOfKept(run: Run, history: WorkerHistory): Generator<Situation> {
  const { worker, startedMs: fromMs, endedMs: toMs, result } = run;
  const changes = history.changes.filter(({ partition }) => partition === run.partition);
  const events = [...worker.outages, ...changes].filter((each) => overlaps(each, { fromMs, toMs }));
  for (const kind of new Set(events.map((each) => each.kind))) {
    if (kind !== "other") yield `jobs kept through a ${kind}`;
  }
  if (toMs - fromMs > history.lockMs) yield "jobs kept beyond the lock duration";
  if (worker.closedMs < toMs) yield "jobs kept through a deployment";
  if (result === "success") yield "jobs that succeeded in time";
  if (run.attempt < history.attempts) return;
  if (result === "success") yield "jobs that succeeded in time at their last attempt";
  if (result === "postponement") yield "jobs postponed at their last attempt";
}

function isLateSuccess({ worker, startedMs, endedMs, result }: Run, { lockMs }: WorkerHistory) {
  return (
    result === "success" &&
    worker.outages.some(
      ({ fromMs, toMs }) => fromMs >= startedMs && fromMs < endedMs && toMs - fromMs > lockMs,
    )
  );
}

function isCrash({ result }: Run): boolean {
  return result === "crash";
}
