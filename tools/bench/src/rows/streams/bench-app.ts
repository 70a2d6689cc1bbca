// This file lets applications take turns on the same input. It observes them only through their
// committed offsets and /proc.

import { setTimeout as sleep } from "node:timers/promises";
import type { Admin } from "@sordini/client";
import type { Child } from "../../measuring/child.ts";
import { cpuSecondsOf, memoryMbOf } from "../../measuring/processes.ts";
import type { Figures } from "../../measuring/row.ts";

const turnMs = 400;
/** A longer pause could outlast a transaction's timeout. */
const skippedTurnsMax = 5;
const waitMsMax = 900_000;

interface Progress {
  readonly records: number;
  readonly cpuSeconds: number;
}

/** One process of an application, which is paused outside its turns. */
export class BenchApp {
  readonly name: string;
  readonly #child: Child;
  /** The progress after each turn. */
  readonly #history: Progress[] = [{ records: 0, cpuSeconds: 0 }];
  #skippedTurns = 0;

  constructor(name: string, child: Child) {
    this.name = name;
    this.#child = child;
    child.pause();
  }

  get records(): number {
    return (this.#history.at(-1) as Progress).records;
  }

  /** Runs for one turn, unless it is ahead of the slowest application and has not waited long. */
  async offerTurn(admin: Admin, slowestRecords: number): Promise<void> {
    if (this.records > slowestRecords && this.#skippedTurns++ < skippedTurnsMax) return;
    this.#skippedTurns = 0;
    this.#child.resume();
    await sleep(turnMs);
    this.#child.pause();
    this.#child.checkRunning();
    const committed = await admin.listGroupOffsets(this.name);
    const records = committed.reduce((sum, { offset }) => sum + offset, 0);
    this.#history.push({ records, cpuSeconds: cpuSecondsOf(this.#child.pid) });
  }

  /** The warm figure begins at the last turn that ended in the first half of the records. */
  figures(): Figures {
    const end = this.#history.at(-1) as Progress;
    const half = this.#history.findLast(({ records }) => records <= end.records / 2) as Progress;
    return {
      warmUs: (1e6 * (end.cpuSeconds - half.cpuSeconds)) / (end.records - half.records),
      wholeUs: (1e6 * end.cpuSeconds) / end.records,
      peakMb: memoryMbOf(this.#child.pid, "VmHWM"),
    };
  }
}

/**
 * Runs the applications until each has committed `records`. They are kept abreast, so that they
 * work on the second half at the same time, whatever their speeds are.
 */
export async function runAbreast(
  apps: readonly BenchApp[],
  { admin, records }: { readonly admin: Admin; readonly records: number },
): Promise<void> {
  const deadlineMs = performance.now() + waitMsMax;
  for (let running = apps; running.length > 0;) {
    const slowestRecords = Math.min(...running.map((app) => app.records));
    if (performance.now() > deadlineMs) {
      throw new Error(`An application has committed only ${slowestRecords} of ${records} records`);
    }
    for (const app of running) await app.offerTurn(admin, slowestRecords);
    running = running.filter((app) => app.records < records);
  }
}
