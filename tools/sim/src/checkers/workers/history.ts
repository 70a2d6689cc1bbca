// What the handlers of a queue did, and what was done to their workers. Nothing here is reported by
// the SDK or a broker, except for the attempt number, which is under test.

import type { Millis } from "@sordini/base";

export interface Interval {
  readonly fromMs: Millis;
  readonly toMs: Millis;
}

/** A time during which a worker's event loop was blocked, or its links were cut. */
export interface Outage extends Interval {
  readonly kind: "stall" | "disconnection";
}

/** One process. Its replacement is another worker. */
export interface ObservedWorker {
  readonly id: number;
  readonly rateLimit: { readonly max: number; readonly durationMs: Millis } | undefined;
  readonly outages: Outage[];
  /** When it was asked to stop, or Infinity. */
  closedMs: Millis;
  /** When the timeout of that request ends, or Infinity. */
  abandonsMs: Millis;
  /** When it crashed or was killed. After a clean exit this stays Infinity. */
  diedMs: Millis;
}

/** One call of a handler. */
export interface Run {
  readonly job: string;
  readonly partition: number;
  readonly worker: ObservedWorker;
  readonly attempt: number;
  readonly startedMs: Millis;
  /** When the handler or its process ended, or Infinity. */
  endedMs: Millis;
  /** With "crash", the handler has ended its own process. */
  result: "none" | "success" | "error" | "rejection" | "postponement" | "crash";
}

/** A change of the leader or the replicas of a partition of the queue, or of its coordinator. */
export interface ClusterChange extends Interval {
  readonly partition: number;
  readonly kind: "leader change" | "leader restart" | "leader crash" | "reassignment" | "other";
}

export interface WorkerHistory {
  readonly lockMs: Millis;
  readonly attempts: number;
  /** In the order of their starts. */
  readonly runs: Run[];
  readonly changes: ClusterChange[];
  /** The jobs in the committed log of the dead-letter topic. */
  readonly deadLetters: Set<string>;
}

/** The longest that a job or a result is in transit between a healthy worker and the logs. */
const transitMs = 300;
/** The longest backoff of a worker that has to reconnect or to find a new leader. */
const reconnectMs = 1_200;

/** Returns the longest outage that must not cost a worker any lock. */
export function harmlessOutageMs({ lockMs }: Pick<WorkerHistory, "lockMs">): Millis {
  return lockMs / 4;
}

export function overlaps(a: Interval, b: Interval): boolean {
  return a.fromMs <= b.toMs && b.fromMs <= a.toMs;
}

/** Returns the earliest time at which the broker can have sent the job of this run. */
export function sentMsOf({ worker, startedMs }: Run): Millis {
  return worker.outages.reduceRight(
    (fromMs, outage) =>
      overlaps(outage, { fromMs, toMs: startedMs })
        ? Math.min(fromMs, outage.fromMs - transitMs)
        : fromMs,
    startedMs - transitMs,
  );
}

/** Returns the time by which the result of the run is stored, if its worker lives that long. */
export function storedMsOf(run: Run, { changes }: WorkerHistory): Millis {
  return [...run.worker.outages, ...changes.filter(({ partition }) => partition === run.partition)]
    .sort((a, b) => a.fromMs - b.fromMs)
    .reduce(
      (byMs, { fromMs, toMs }) => (fromMs <= byMs ? Math.max(byMs, toMs + reconnectMs) : byMs),
      run.endedMs + transitMs,
    );
}

/** Why a run may have lost its job, and from when on. */
export interface Loss {
  readonly cause: "a dead worker" | "an expired lock" | "a shutdown's timeout";
  readonly atMs: Millis;
  /** True if the worker has vanished, as far as a broker can tell. */
  readonly isGone?: boolean;
}

/**
 * Returns what hit the run's own worker between the delivery of the job and the storing of its
 * result. No change in the cluster is such a reason, not even the crash of a leader.
 */
export function lossesOf(run: Run, history: WorkerHistory): Loss[] {
  const { outages, diedMs, abandonsMs } = run.worker;
  const held = { fromMs: sentMsOf(run), toMs: storedMsOf(run, history) };
  const losses = outages
    .filter((each) => each.toMs - each.fromMs > harmlessOutageMs(history) && overlaps(each, held))
    .map(
      ({ fromMs, kind }): Loss => ({
        cause: "an expired lock",
        atMs: fromMs,
        isGone: kind === "disconnection",
      }),
    );
  if (diedMs < held.toMs) losses.push({ cause: "a dead worker", atMs: diedMs, isGone: true });
  if (abandonsMs < run.endedMs) losses.push({ cause: "a shutdown's timeout", atMs: abandonsMs });
  return losses;
}

/** Returns the other runs that were in progress in the same worker at any time during this one. */
export function neighborsOf(run: Run, { runs }: WorkerHistory): Run[] {
  return runs.filter(
    (other) =>
      other !== run &&
      other.worker === run.worker &&
      other.startedMs < run.endedMs &&
      run.startedMs < other.endedMs,
  );
}
