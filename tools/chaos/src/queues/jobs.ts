// The definitions that the queues workload shares with its worker processes.

import { json } from "@sordini/client";

/** A failing job succeeds at its third attempt, and a poison job never does. */
export type JobKind = "immediate" | "delayed" | "cancelled" | "failing" | "poison";

export interface ChaosJob {
  readonly id: number;
  readonly kind: JobKind;
  /** How long the handler takes. */
  readonly workMs: number;
}

/** One line of a worker's event file. */
export interface JobEvent {
  readonly id: number;
  readonly worker: string;
  readonly what: "started" | "done" | "failed";
  /** Wall-clock time, which all processes of a run share. */
  readonly atMs: number;
}

export const group = "chaos-workers";
export const jobsTopic = { name: "chaos-jobs", value: json<ChaosJob>() };
export const deadTopic = { ...jobsTopic, name: "chaos-dead" };
export const attempts = 6;
