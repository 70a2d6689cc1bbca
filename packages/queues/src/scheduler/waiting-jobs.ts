import { type Millis, retryBackoffMs } from "@sordini/base";
import { slowRetryMs } from "@sordini/broker/feature";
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

/** A partition that has an append in flight, or jobs that wait for it. */
interface PartitionQueue {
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
  readonly #queues = new Map<number, PartitionQueue>();
  /** The jobs whose partition is not known: those of an earlier leader, or refused ones. */
  #unrouted: DueJobs;
  /** At first `#unrouted` is the whole schedule, and only its jobs up to this claim count. */
  #inheritedClaim: DuePosition | null;
  /** The jobs that the topic has refused, or that could not be read. */
  #refused = noJobs;
  #refusedRetryAtMs = Infinity;

  /** Starts with the jobs that earlier leaders have claimed. */
  constructor({ byDue, claim }: Schedule) {
    this.#unrouted = claim === null ? noJobs : byDue;
    this.#inheritedClaim = claim;
  }

  /** The monotonic time from which `take` has work to do. */
  get readyAtMs(): Millis {
    let atMs = this.#unrouted.size > 0 ? -Infinity : this.#refusedRetryAtMs;
    for (const { readyAtMs } of this.#queues.values()) atMs = Math.min(atMs, readyAtMs);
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
    for (const [partition, queue] of [...this.#queues]) {
      if (queue.readyAtMs > nowMs || isFull()) continue;
      // Inserting it again moves the partition to the back, so that all are served in rotation.
      this.#queues.delete(partition);
      if (queue.jobs.size > 0) this.#queues.set(partition, queue);
      queue.jobs = takeFrom(queue.jobs, queue.failures > 0 ? 1 : Infinity);
    }
    const count = this.#countUnrouted(nowMs);
    this.#unrouted = takeFrom(this.#unrouted, count);
    return taken;
  }

  /** Returns whether the job may be appended now, without overtaking an earlier one. */
  admits(partition: number, job: Job, nowMs: Millis): boolean {
    const queue = this.#queues.get(partition);
    if (queue === undefined) return true;
    return queue.readyAtMs <= nowMs && compareDue(job, queue.jobs.first ?? job) <= 0;
  }

  /** Returns whether the partition has neither an append in flight nor waiting jobs. */
  isIdle(partition: number): boolean {
    return !this.#queues.has(partition);
  }

  add(partition: number, job: Job): void {
    const queue = this.#queueOf(partition);
    queue.jobs = queue.jobs.with(job);
  }

  /** Keeps a job that cannot be delivered until something changes, such as a topic's setting. */
  addRefused(job: Job, nowMs: Millis): void {
    this.#refused = this.#refused.with(job);
    this.#refusedRetryAtMs = Math.min(this.#refusedRetryAtMs, nowMs + refusedRetryMs);
  }

  /** Forgets a job that has been replaced. */
  remove(job: Job): void {
    this.#refused = this.#refused.without(job);
    for (const queue of this.#queues.values()) queue.jobs = queue.jobs.without(job);
  }

  onAppendStarted(partition: number): void {
    this.#queueOf(partition).readyAtMs = Infinity;
  }

  onAppendEnded(partition: number, { hasFailed, nowMs }: { hasFailed: boolean; nowMs: Millis }) {
    const queue = this.#queueOf(partition);
    queue.failures = hasFailed ? queue.failures + 1 : 0;
    queue.readyAtMs = nowMs + Math.min(slowRetryMs, queue.failures * retryBackoffMs);
    if (queue.jobs.size === 0) this.#queues.delete(partition);
  }

  /** Counts the unrouted jobs. If none is left, refused jobs that are due a retry replace them. */
  #countUnrouted(nowMs: Millis): number {
    const end = this.#inheritedClaim;
    const count = end === null ? this.#unrouted.size : this.#unrouted.countThrough(end);
    if (count > 0) return count;
    this.#unrouted = noJobs;
    this.#inheritedClaim = null;
    if (nowMs < this.#refusedRetryAtMs) return 0;
    this.#unrouted = this.#refused;
    this.#refused = noJobs;
    this.#refusedRetryAtMs = Infinity;
    return this.#unrouted.size;
  }

  #queueOf(partition: number): PartitionQueue {
    const queue = this.#queues.get(partition) ?? { jobs: noJobs, readyAtMs: 0, failures: 0 };
    this.#queues.set(partition, queue);
    return queue;
  }
}
