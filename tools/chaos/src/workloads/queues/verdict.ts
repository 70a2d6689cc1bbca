import type { Row } from "../../runner/report-text.ts";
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
  /** The id of each record in the jobs topic. */
  readonly appendedIds: readonly number[];
  /** Until this time, the only event was a rolling restart of the brokers. */
  readonly killsBeganMs: number;
  readonly deadIds: readonly number[];
  /** When each worker was killed, for the kills that overlapped no other fault. */
  readonly killedAtMs: ReadonlyMap<string, number>;
}

export interface QueueVerdict {
  readonly added: number;
  readonly done: number;
  readonly cancelled: number;
  readonly dead: number;
  /** The starts that only a failure of the handler may have repeated. */
  readonly startsBeforeKills: number;
  readonly lost: number;
  readonly early: number;
  /** Successes and dead letters beyond a job's first, which at-least-once delivery allows. */
  readonly repeats: number;
  /** For each job that a kill interrupted, the time until it started again, in ascending order. */
  readonly returnMs: readonly number[];
  readonly violations: readonly string[];
}

const idsShownMax = 20;

/**
 * Checks that no job was lost, early, appended twice or repeated by a rolling restart, that only
 * poison jobs are dead, and that no cancelled job was delivered.
 */
export function checkJobs(history: QueueHistory): QueueVerdict {
  const { added, events, appendedIds, deadIds, killedAtMs, killsBeganMs } = history;
  const byJob = Map.groupBy(events, ({ id }) => id);
  const doneIds = events.filter(({ what }) => what === "done").map(({ id }) => id);
  const done = new Set(doneIds);
  const dead = new Set(deadIds);
  const finished = new Set([...done, ...dead]);
  const cancelled = added.filter(({ isCancelled }) => isCancelled);
  const lost = added.filter(({ id, isCancelled }) => !isCancelled && !finished.has(id));
  const early = added.filter(({ id, dueMs }) => byJob.get(id)?.some(({ atMs }) => atMs < dueMs));
  const delivered = cancelled.filter(({ id }) => byJob.has(id) || dead.has(id));
  const copies = Map.groupBy(appendedIds, (id) => id);
  const duplicated = added.filter(({ id }) => (copies.get(id)?.length ?? 0) > 1);
  const countBeforeKills = (some: readonly JobEvent[], wanted: JobEvent["what"]) =>
    some.filter(({ what, atMs }) => what === wanted && atMs < killsBeganMs).length;
  const restarted = added.filter(({ id }) => {
    const ofJob = byJob.get(id) ?? [];
    return countBeforeKills(ofJob, "started") > 1 + countBeforeKills(ofJob, "failed");
  });
  const innocent = added.filter(({ id, kind }) => kind !== "poison" && dead.has(id));
  const returnMs = [...byJob.values()].flatMap((ofJob) => returnTimesOf(ofJob, killedAtMs));
  return {
    added: added.length,
    done: done.size,
    cancelled: cancelled.length,
    dead: dead.size,
    startsBeforeKills: countBeforeKills(events, "started"),
    lost: lost.length,
    early: early.length,
    repeats: doneIds.length + deadIds.length - finished.size,
    returnMs: returnMs.sort((a, b) => a - b),
    violations: [
      ...violationOf(lost, "neither succeeded nor became dead letters"),
      ...violationOf(early, "started before their time"),
      ...violationOf(delivered, "were delivered although they had been cancelled"),
      ...violationOf(duplicated, "were appended twice"),
      ...violationOf(restarted, "started twice without a failure or a kill"),
      ...violationOf(innocent, "became dead letters although they are not poison"),
      ...(done.size === 0 ? ["no job succeeded"] : []),
    ],
  };
}

export function rowsOfJobs(jobs: QueueVerdict): readonly Row[] {
  const { added, done, cancelled, dead, returnMs } = jobs;
  const times = `median ${returnMs[returnMs.length >> 1]} ms, slowest ${returnMs.at(-1)} ms`;
  return [
    ["jobs", `${added} added, ${done} done, ${cancelled} cancelled, ${dead} dead`],
    ["  lost", String(jobs.lost)],
    ["  early", String(jobs.early)],
    ["  before kills", `${jobs.startsBeforeKills} starts around rolling restarts`],
    ["  repeats", String(jobs.repeats)],
    ["  returned", returnMs.length === 0 ? "0" : `${returnMs.length}: ${times}`],
  ];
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
