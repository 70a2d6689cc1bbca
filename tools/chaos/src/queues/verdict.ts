import type { JobEvent, JobKind } from "./jobs.ts";

/** A job whose `add` has been acknowledged. */
export interface AddedJob {
  readonly id: number;
  readonly kind: JobKind;
  /** The wall-clock time before which the job must not start. */
  readonly dueMs: number;
  /** Whether `cancel` has resolved to true. After false, the job must run like any other. */
  readonly isCancelled: boolean;
}

export interface QueueHistory {
  readonly added: readonly AddedJob[];
  /** The events of each worker are in the order in which it wrote them. */
  readonly events: readonly JobEvent[];
  readonly deadIds: readonly number[];
  /** When each worker was killed, for the kills that overlapped no other fault. */
  readonly killedAtMs: ReadonlyMap<string, number>;
}

export interface QueueVerdict {
  readonly added: number;
  readonly done: number;
  readonly cancelled: number;
  readonly dead: number;
  /** The dead jobs that are not poison. Kills can use up a job's attempts. */
  readonly deadFromKills: number;
  readonly lost: number;
  readonly early: number;
  /** Successes and dead letters beyond a job's first, which at-least-once delivery allows. */
  readonly repeats: number;
  /** For each job that a kill interrupted, the time until it started again, in ascending order. */
  readonly returnMs: readonly number[];
  readonly violations: readonly string[];
}

const idsShownMax = 20;

/** Checks that no job was lost or early, and that no cancelled job was delivered. */
export function checkJobs({ added, events, deadIds, killedAtMs }: QueueHistory): QueueVerdict {
  const byJob = Map.groupBy(events, ({ id }) => id);
  const doneIds = events.filter(({ what }) => what === "done").map(({ id }) => id);
  const done = new Set(doneIds);
  const dead = new Set(deadIds);
  const finished = new Set([...done, ...dead]);
  const cancelled = added.filter(({ isCancelled }) => isCancelled);
  const lost = added.filter(({ id, isCancelled }) => !isCancelled && !finished.has(id));
  const early = added.filter(({ id, dueMs }) => byJob.get(id)?.some(({ atMs }) => atMs < dueMs));
  const delivered = cancelled.filter(({ id }) => byJob.has(id) || dead.has(id));
  const returnMs = [...byJob.values()].flatMap((ofJob) => returnTimesOf(ofJob, killedAtMs));
  return {
    added: added.length,
    done: done.size,
    cancelled: cancelled.length,
    dead: dead.size,
    deadFromKills: added.filter(({ id, kind }) => kind !== "poison" && dead.has(id)).length,
    lost: lost.length,
    early: early.length,
    repeats: doneIds.length + deadIds.length - finished.size,
    returnMs: returnMs.sort((a, b) => a - b),
    violations: [
      ...violationOf(lost, "neither succeeded nor became dead letters"),
      ...violationOf(early, "started before their time"),
      ...violationOf(delivered, "were delivered although they had been cancelled"),
      ...(done.size === 0 ? ["no job succeeded"] : []),
    ],
  };
}

function returnTimesOf(events: readonly JobEvent[], kills: QueueHistory["killedAtMs"]): number[] {
  const lastEvents = new Map(events.map((event) => [event.worker, event]));
  return [...lastEvents.values()].flatMap((last) => {
    const killedMs = kills.get(last.worker);
    if (killedMs === undefined || last.what !== "started") return [];
    const later = events.filter(
      ({ worker, what, atMs }) => worker !== last.worker && what === "started" && atMs >= killedMs,
    );
    return later.length === 0 ? [] : [Math.min(...later.map(({ atMs }) => atMs)) - killedMs];
  });
}

function violationOf(jobs: readonly AddedJob[], text: string): string[] {
  const shown = jobs.slice(0, idsShownMax).map(({ id, kind }) => `${id} (${kind})`);
  return jobs.length === 0 ? [] : [`${jobs.length} jobs ${text}: ${shown.join(", ")}`];
}
