// The definitions that the queues workload shares with its worker processes.

import { setTimeout as sleep } from "node:timers/promises";
import { json, type Queue } from "@sordini/client";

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

/** Runs jobs until the queue is closed, and reports the start and the end of each attempt. */
export function work(
  queue: Queue<typeof jobsTopic>,
  note: (id: number, what: JobEvent["what"]) => void,
): Promise<void> {
  return queue.run(
    async ({ value }, { attempt }) => {
      const { id, kind, workMs } = value;
      note(id, "started");
      await sleep(workMs);
      const fails = kind === "poison" || (kind === "failing" && attempt < 3);
      note(id, fails ? "failed" : "done");
      if (fails) throw new Error(`Job ${id} fails on purpose`);
    },
    { concurrency: 50, retry: { attempts, backoffMs: [100, 1_000] }, deadLetter: deadTopic },
  );
}
