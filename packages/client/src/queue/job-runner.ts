import { Fifo, type Millis } from "@sordini/base";
import type { FetchedRecord } from "../consumer/record.ts";
import { NonRetriableError, SordiniError } from "../errors.ts";
import { Notifier } from "../notifier.ts";
import { Dispatcher, traced } from "../run/dispatcher.ts";
import { faultOf } from "../runtime/guard.ts";
import { TimeSlice } from "../runtime/time-slice.ts";
import type { Handler } from "../types/group.ts";
import { readAcquired } from "./acquired-records.ts";
import { Attempt } from "./attempt.ts";
import { FailedJobs, type FailedJobsOptions } from "./failed-jobs.ts";
import { type Lock, type Outcome, outcomes } from "./locks.ts";
import { RateLimiter } from "./rate-limiter.ts";

export interface JobRunnerOptions extends FailedJobsOptions {
  readonly handler: Handler<FetchedRecord>;
  /** Called when a slot has become free or an acknowledgement is due. */
  readonly onChange: () => void;
}

/** How long an acquired job may wait for a slot before it is left to other workers. */
const surplusWaitMs = 50;

/**
 * Runs the jobs that a worker has acquired, and decides how each is acknowledged. A worker has
 * `concurrency` slots, and each running job occupies one.
 */
export class JobRunner {
  readonly #options: JobRunnerOptions;
  readonly #failedJobs: FailedJobs;
  /** The locks whose records are being decompressed or wait for their schemas. */
  readonly #reading = new Set<readonly Lock[]>();
  readonly #waiting = new Fifo<Attempt>();
  /** The attempts that hold a slot. */
  readonly #active = new Set<Attempt>();
  readonly #changes = new Notifier();
  readonly #dispatcher: Dispatcher<Attempt>;
  readonly #limiter: RateLimiter | undefined;
  #startsJobs = true;

  constructor(options: JobRunnerOptions) {
    this.#options = options;
    this.#failedJobs = new FailedJobs(options);
    const { rateLimit } = options.settings;
    this.#limiter =
      rateLimit &&
      new RateLimiter(options.context.runtime, rateLimit, () => {
        this.#changes.notify();
        options.onChange();
      });
    this.#dispatcher = new Dispatcher({
      concurrency: options.settings.concurrency,
      slice: new TimeSlice(options.context.runtime),
      changes: this.#changes,
      isOver: () => !this.#startsJobs,
      take: () => this.#take(),
      start: (attempt) => void this.#run(attempt),
    });
    this.#dispatcher.run().catch(options.onFailed);
  }

  /** The number of jobs that hold a slot or will need one. */
  get size(): number {
    let size = this.#active.size + this.#waiting.length;
    for (const locks of this.#reading) size += locks.length;
    return size;
  }

  /** The number of jobs to fetch, all of which could start at once. It can be negative. */
  get demand(): number {
    return this.#startable - (this.size - this.#active.size);
  }

  get #startable(): number {
    const freeSlots = this.#options.settings.concurrency - this.#dispatcher.running;
    return Math.min(freeSlots, this.#limiter?.available ?? Infinity);
  }

  /** Decodes the records acquired from one partition, and queues their jobs. Never rejects. */
  async add(locks: readonly Lock[], bytes: Uint8Array): Promise<void> {
    const { context, onFailed, onChange } = this.#options;
    this.#reading.add(locks);
    try {
      const records = await readAcquired(context, locks, bytes);
      let index = 0;
      for (const lock of locks) {
        const record = records[index];
        if (record?.offset === lock.offset) {
          this.#waiting.push(new Attempt(lock, record));
          index++;
        } else lock.owner.settle(lock, outcomes.gap);
      }
    } catch (error) {
      for (const lock of locks) lock.owner.settle(lock, outcomes.unstarted);
      if (!context.signal.aborted) onFailed(faultOf(error));
    }
    this.#reading.delete(locks);
    if (this.#startsJobs) this.#changes.notify();
    else this.#stopStarting();
    onChange();
  }

  /** Fails the jobs that have timed out, and releases those that waited too long for a slot. */
  maintain(nowMs: Millis): void {
    const { settings, policy } = this.#options;
    const { maxProcessingMs } = settings;
    for (const attempt of this.#active) {
      if (attempt.state !== "running" || nowMs - attempt.sinceMs < maxProcessingMs) continue;
      const message = `The job did not finish within maxProcessingMs (${maxProcessingMs} ms)`;
      const error = new SordiniError("PROCESSING_TIMED_OUT", message, attempt.record);
      attempt.controller.abort(error);
      void this.#fail(attempt, error);
    }
    const freeSlots = this.#startable;
    for (const attempt of this.#waiting.drain()) {
      // A job that has a slot and only waits for a time slice keeps its lock.
      const isSurplus =
        this.#waiting.length >= freeSlots && nowMs - attempt.sinceMs >= surplusWaitMs;
      // Kafka would count the release of a job as a failed attempt.
      if (attempt.lock.isLost || (isSurplus && policy.isSordini)) {
        this.#end(attempt, outcomes.unstarted);
      } else this.#waiting.push(attempt);
    }
  }

  /** Aborts the jobs whose locks were lost. Each keeps its slot until it ends or times out. */
  onLost(locks: readonly Lock[], reason: string): void {
    const { runtime, group } = this.#options.context;
    const { topicPartition } = (locks[0] as Lock).owner;
    const fields = { group, ...topicPartition, jobs: locks.length, reason };
    runtime.log?.warn(fields, "Lost the locks of jobs, which may run again");
    const message = `The job's lock was lost, so another worker may run it: ${reason}`;
    const error = new SordiniError("INVALID_RECORD_STATE", message, topicPartition);
    for (const attempt of this.#active) if (attempt.lock.isLost) attempt.controller.abort(error);
  }

  /** Starts no more jobs, except on Kafka, where an acquired job has used an attempt already. */
  stop(): void {
    if (this.#options.policy.isSordini) this.#stopStarting();
  }

  /** Releases the unfinished jobs to other workers. Sordini does not count that as an attempt. */
  async abandon(reason: SordiniError): Promise<void> {
    this.#stopStarting();
    for (const attempt of this.#active) {
      this.#end(attempt, outcomes.unstarted);
      attempt.controller.abort(reason);
    }
    await this.#failedJobs.close();
  }

  #stopStarting(): void {
    this.#startsJobs = false;
    this.#limiter?.close();
    this.#changes.notify();
    for (const attempt of this.#waiting.drain()) this.#end(attempt, outcomes.unstarted);
  }

  #take(): Attempt | null {
    if (this.#limiter?.available === 0) return null;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      if (this.#waiting.length === 0) this.#options.onChange();
      if (!next.lock.isLost) return next;
      this.#end(next, outcomes.unstarted);
    }
    return null;
  }

  async #run(attempt: Attempt): Promise<void> {
    const { context, policy, handler } = this.#options;
    const { record, lock } = attempt;
    this.#active.add(attempt);
    this.#limiter?.take();
    attempt.state = "running";
    attempt.sinceMs = context.runtime.clock.monotonicMs();
    try {
      if (lock.attempt > policy.attempts) {
        throw new NonRetriableError("The job's last attempt lost its worker or its lock");
      }
      const event = { group: context.group, record, attempt: lock.attempt };
      await traced(event, () => handler(record, attempt.context()));
      if (attempt.state === "running") this.#end(attempt, outcomes.accept);
    } catch (error) {
      if (attempt.state === "running") await this.#fail(attempt, error);
    }
  }

  async #fail(attempt: Attempt, error: unknown): Promise<void> {
    const { context, onFailed } = this.#options;
    attempt.state = "failing";
    let outcome: Outcome = outcomes.unstarted;
    try {
      if (!attempt.lock.isLost) outcome = await this.#failedJobs.handle(attempt, error);
    } catch (fault) {
      if (!context.signal.aborted) onFailed(faultOf(fault));
    }
    this.#end(attempt, outcome);
  }

  #end(attempt: Attempt, outcome: Outcome): void {
    if (this.#active.delete(attempt)) this.#dispatcher.freeSlot();
    attempt.state = "ended";
    attempt.lock.owner.settle(attempt.lock, outcome);
    // Quick jobs of one fetch share a request. The worker's timer acknowledges the slow ones.
    if (this.#waiting.length === 0) this.#options.onChange();
  }
}
