import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";

/** This divides no other interval of the run, so the samples meet every phase of each cycle. */
export const sampleIntervalMs = 23_000;

/** What must keep happening. Each is counted only after its result has been checked. */
export const activities = [
  "committed transactions",
  "aborted transactions",
  "records read by a group",
  "Streams totals",
  "Streams windows",
  "temporary Streams instances",
  "finished jobs",
  "cancelled jobs",
  "dead letters",
  "records read from the bucket",
  "restored backups",
  "temporary topics",
  "restarts",
  "moves",
  "health checks",
  "compactions",
  "deletions by retention",
  "expired groups",
  "expired transactional ids",
  "expiries of producer ids",
  "expired backups",
  "deleted objects",
] as const;
export type Activity = (typeof activities)[number];

type Values = Readonly<Record<string, number>>;
type Content =
  | { readonly kind: "start"; readonly minutes: number }
  | { readonly kind: "sample" | "counts"; readonly values: Values }
  | { readonly kind: "violation" | "note"; readonly text: string }
  | { readonly kind: "restore"; readonly topic: string; readonly isRunning: boolean }
  | { readonly kind: "end" };
export type Entry = Content & { readonly atMs: number };

/** Returns whether `sordini restore` ran for this topic at or after the Unix time `sinceMs`. */
export function wasRestoring(entries: readonly Entry[], topic: string, sinceMs: number): boolean {
  const restores = entries.filter((each) => each.kind === "restore");
  const last = restores.findLast((each) => each.topic === topic);
  return last !== undefined && (last.isRunning || last.atMs >= sinceMs);
}

/** The file to which all processes of a run append. The verdict and the plots need nothing else. */
export class RunLog {
  readonly #file: string;
  readonly #stopping = new AbortController();
  readonly signal = this.#stopping.signal;
  #counts: Partial<Record<Activity, number>> = {};

  constructor(directory: string) {
    this.#file = join(directory, "run.jsonl");
  }

  read(): Entry[] {
    const lines = readFileSync(this.#file, "utf8").split("\n").slice(0, -1);
    return lines.map((line) => JSON.parse(line) as Entry);
  }

  write(content: Content): void {
    appendFileSync(this.#file, `${JSON.stringify({ atMs: Date.now(), ...content })}\n`);
  }

  violation(text: string): void {
    this.write({ kind: "violation", text });
    process.stderr.write(`${new Date().toISOString()} ${text}\n`);
  }

  count(activity: Activity, amount = 1): void {
    this.#counts[activity] = (this.#counts[activity] ?? 0) + amount;
  }

  /** Writes what has been counted since the last call. */
  flush(): void {
    this.write({ kind: "counts", values: this.#counts });
    this.#counts = {};
  }

  /** Runs `step`. An error fails the verdict, but does not end the run. */
  async attempt(name: string, step: () => unknown): Promise<void> {
    try {
      await step();
    } catch (error) {
      this.violation(`${name} failed: ${inspect(error).slice(0, 2_000)}`);
    }
  }

  /** Attempts `step` once in each interval, beginning after the first, until `stop` is called. */
  async every(intervalMs: number, name: string, step: (round: number) => unknown): Promise<void> {
    let startedMs = performance.now();
    for (let round = 0; ; round++) {
      await this.pause(startedMs + intervalMs - performance.now());
      if (this.signal.aborted) return;
      startedMs = performance.now();
      await this.attempt(name, () => step(round));
    }
  }

  /** Waits for this time, or until `stop` is called. */
  async pause(durationMs: number): Promise<void> {
    const { signal } = this;
    await Promise.allSettled([sleep(Math.max(1, Math.round(durationMs)), null, { signal })]);
  }

  stop(): void {
    this.#stopping.abort();
  }
}

/** The nodes that never restart. The first is the active controller, and the second follows it. */
export const watchedIds: readonly number[] = [1, 2];
