import { setTimeout as sleep } from "node:timers/promises";
import type { Client, JobCounts, Queue } from "@sordini/client";
import type { Chance } from "@sordini/toolkit/chance";
import { untilWithRetries } from "@sordini/toolkit/until";
import { AppView } from "../app-view.ts";
import { deadTopic, group, type JobKind, jobsTopic } from "./jobs.ts";
import type { AddedJob } from "./verdict.ts";

const tickMs = 50;
const drainMsMax = 90_000;
const weights = { immediate: 11, delayed: 4, cancelled: 2, failing: 2, poison: 1 };
const kinds = Object.entries(weights).flatMap(([kind, length]) =>
  Array.from({ length }, () => kind as JobKind),
);

type JobChance = Pick<Chance, "pick" | "between" | "isHit">;

interface JobIds {
  readonly firstId: number;
  /** How long the cluster remembers the id of a delayed job. */
  readonly deduplicateMs?: number;
}

/** Adds a random mix of jobs at a steady rate, and remembers what was acknowledged. */
export class JobLoad {
  readonly added: AddedJob[] = [];
  /** The errors of `add` and `cancel`, after which a job may or may not run. */
  readonly failures: string[] = [];
  readonly #queue: Queue<typeof jobsTopic>;
  readonly #chance: JobChance;
  readonly #ids: JobIds;
  readonly #stopping = new AbortController();
  #adding = Promise.resolve();

  constructor(queue: Queue<typeof jobsTopic>, chance: JobChance, ids: JobIds = { firstId: 0 }) {
    this.#ids = ids;
    this.#queue = queue;
    this.#chance = chance;
  }

  /** Adds jobs in the background, until `drain` or `abort` is called. */
  start(jobsPerSecond: number): void {
    this.#adding = this.run(jobsPerSecond, this.#stopping.signal);
  }

  abort(): void {
    this.#stopping.abort();
  }

  /**
   * Stops adding, and waits until the queue is empty. Rejects on a timeout, if `checkAlive` throws,
   * or if any call has failed.
   */
  async drain(checkAlive: () => void): Promise<void> {
    this.abort();
    await this.#adding;
    let counts: JobCounts | null = null;
    let emptyPolls = 0;
    const what = () => `the queue is empty. The counts were ${JSON.stringify(counts)}`;
    await untilWithRetries({ what, maxMs: drainMsMax, pollMs: 500 }, async () => {
      checkAlive();
      counts = await this.#queue.counts();
      const { ready, active, retrying, scheduled } = counts;
      // The counts are not one snapshot, so a single poll can miss a job that changes its state.
      emptyPolls = ready + active + retrying + scheduled === 0 ? emptyPolls + 1 : 0;
      return emptyPolls === 3;
    });
    const { failures } = this;
    if (failures.length > 0) throw new Error(`${failures.length} calls failed: ${failures[0]}`);
  }

  /** Returns the acknowledged jobs, and the ids of the records in the queue's two topics. */
  async history(client: Client) {
    const idsIn = async (topic: typeof jobsTopic): Promise<number[]> => {
      const records = await new AppView(client, group, () => []).read(topic);
      return records.flatMap(({ value }) => value?.id ?? []);
    };
    const [appendedIds, deadIds] = [await idsIn(jobsTopic), await idsIn(deadTopic)];
    return { added: this.added, appendedIds, deadIds };
  }

  /** Adds jobs until the signal is aborted, and resolves once every call has ended. */
  async run(jobsPerSecond: number, signal: AbortSignal): Promise<void> {
    const startedMs = performance.now();
    const calls: Promise<unknown>[] = [];
    while (!signal.aborted) {
      const due = ((performance.now() - startedMs) / 1000) * jobsPerSecond;
      while (calls.length < due) {
        calls.push(this.#add(calls.length).catch((error) => this.failures.push(String(error))));
      }
      await sleep(tickMs);
    }
    await Promise.all(calls);
  }

  async #add(index: number): Promise<void> {
    const { firstId, ...deduplication } = this.#ids;
    const id = firstId + index;
    const chance = this.#chance;
    const kind = chance.pick(kinds);
    // The long jobs outlast a change of their leader.
    const workMs = chance.between(0, kind === "immediate" && chance.isHit(0.05) ? 4_000 : 300);
    const job = { value: { id, kind, workMs } };
    if (kind !== "delayed" && kind !== "cancelled") {
      await this.#queue.add(job);
      this.added.push({ id, kind, dueMs: 0, isCancelled: false });
      return;
    }
    const delayMs = chance.between(0, 8_000);
    const dueMs = Date.now() + delayMs;
    const time = chance.isHit(0.5) ? { delayMs } : { at: new Date(dueMs) };
    // Half of the cancellations race with the delivery.
    const marginMs = chance.isHit(0.5) ? chance.between(0, 40) - 20 : chance.between(0, delayMs);
    await this.#queue.add(job, { id: `job-${id}`, ...time, ...deduplication });
    if (kind === "cancelled") await sleep(Math.max(0, dueMs - marginMs - Date.now()));
    const isCancelled = kind === "cancelled" && (await this.#queue.cancel(`job-${id}`));
    this.added.push({ id, kind, dueMs, isCancelled });
  }
}
