import { type Millis, retryBackoffMs } from "@sordini/base";
import {
  bytesPerRoundMax,
  compareDue,
  type DueJobs,
  type DuePosition,
  emptySchedule,
  type Job,
  jobsPerRoundMax,
  type Schedule,
} from "@sordini/coordinators/scheduler";
import { slowRetryMs } from "../limits.ts";

/** A partition that has an append in flight, or jobs that wait for it. */
interface Target {
  jobs: DueJobs;
  /** The monotonic time from which the next append may start, or Infinity during an append. */
  readyAtMs: Millis;
  /** The number of appends that have failed in a row. */
  failures: number;
}

const noJobs = emptySchedule.byDue;
const refusedRetryMs = 10_000;

/**
 * The claimed jobs of one topic that cannot be appended yet, without their contents. Each partition
 * has its own queue, so one that is slow or offline delays no other.
 */
export class WaitingJobs {
  readonly #targets = new Map<number, Target>();
  /** The jobs whose partition is not known: those of an earlier leader, or refused ones. */
  #unrouted: DueJobs;
  /** The end of `#unrouted`, while that is a snapshot of the whole schedule. */
  #unroutedEnd: DuePosition | null;
  #refused = noJobs;
  #refusedRetryAtMs = Infinity;

  /** Starts with the jobs that earlier leaders have claimed. */
  constructor({ byDue, claim }: Schedule) {
    this.#unrouted = claim === null ? noJobs : byDue;
    this.#unroutedEnd = claim;
  }

  /** The monotonic time from which `take` has work to do. */
  get readyAtMs(): Millis {
    let atMs = this.#unrouted.size > 0 ? -Infinity : this.#refusedRetryAtMs;
    for (const { readyAtMs } of this.#targets.values()) atMs = Math.min(atMs, readyAtMs);
    return atMs;
  }

  /** Removes and returns the jobs for one round. A failing partition gets only one job. */
  take(nowMs: Millis): Job[] {
    const taken: Job[] = [];
    let bytes = 0;
    const isFull = () => taken.length >= jobsPerRoundMax || bytes >= bytesPerRoundMax;
    const takeFrom = (jobs: DueJobs, count: number): DueJobs => {
      let rest = jobs;
      for (let i = 0; i < count && rest.first !== undefined && !isFull(); i++) {
        taken.push(rest.first);
        bytes += rest.first.sizeBytes;
        rest = rest.without(rest.first);
      }
      return rest;
    };
    for (const [partition, target] of [...this.#targets]) {
      if (target.readyAtMs > nowMs || isFull()) continue;
      // Inserting it again moves the partition to the back, so that all are served in rotation.
      this.#targets.delete(partition);
      if (target.jobs.size > 0) this.#targets.set(partition, target);
      target.jobs = takeFrom(target.jobs, target.failures > 0 ? 1 : Infinity);
    }
    const count = this.#countUnrouted(nowMs);
    this.#unrouted = takeFrom(this.#unrouted, count);
    return taken;
  }

  /** Returns whether the job may be appended now, without overtaking an earlier one. */
  admits(partition: number, job: Job, nowMs: Millis): boolean {
    const target = this.#targets.get(partition);
    if (target === undefined) return true;
    return target.readyAtMs <= nowMs && compareDue(job, target.jobs.first ?? job) <= 0;
  }

  /** Returns whether the partition has neither an append in flight nor waiting jobs. */
  isIdle(partition: number): boolean {
    return !this.#targets.has(partition);
  }

  add(partition: number, job: Job): void {
    const target = this.#targetOf(partition);
    target.jobs = target.jobs.with(job);
  }

  /** Keeps a job that cannot be delivered until something changes, such as a topic's setting. */
  addRefused(job: Job, nowMs: Millis): void {
    this.#refused = this.#refused.with(job);
    this.#refusedRetryAtMs = Math.min(this.#refusedRetryAtMs, nowMs + refusedRetryMs);
  }

  /** Forgets a job that has been replaced. */
  remove(job: Job): void {
    this.#refused = this.#refused.without(job);
    for (const target of this.#targets.values()) target.jobs = target.jobs.without(job);
  }

  onAppendStarted(partition: number): void {
    this.#targetOf(partition).readyAtMs = Infinity;
  }

  onAppendEnded(partition: number, { hasFailed, nowMs }: { hasFailed: boolean; nowMs: Millis }) {
    const target = this.#targetOf(partition);
    target.failures = hasFailed ? target.failures + 1 : 0;
    target.readyAtMs = nowMs + Math.min(slowRetryMs, target.failures * retryBackoffMs);
    if (target.jobs.size === 0) this.#targets.delete(partition);
  }

  /** Counts the unrouted jobs. If none is left, the refused jobs may become the next ones. */
  #countUnrouted(nowMs: Millis): number {
    const end = this.#unroutedEnd;
    const count = end === null ? this.#unrouted.size : this.#unrouted.countThrough(end);
    if (count > 0) return count;
    this.#unrouted = noJobs;
    this.#unroutedEnd = null;
    if (nowMs < this.#refusedRetryAtMs) return 0;
    this.#unrouted = this.#refused;
    this.#refused = noJobs;
    this.#refusedRetryAtMs = Infinity;
    return this.#unrouted.size;
  }

  #targetOf(partition: number): Target {
    const target = this.#targets.get(partition) ?? { jobs: noJobs, readyAtMs: 0, failures: 0 };
    this.#targets.set(partition, target);
    return target;
  }
}
