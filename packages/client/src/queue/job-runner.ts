import type { Millis } from "@sordini/base";
import type { FetchedRecord } from "../consumer/record.ts";
import { NonRetriableError, SordiniError } from "../errors.ts";
import { processChannel } from "../runtime/channels.ts";
import { faultOf } from "../runtime/guard.ts";
import type { ProcessEvent } from "../types/diagnostics.ts";
import type { Handler } from "../types/group.ts";
import { readAcquired } from "./acquired-records.ts";
import { Attempt } from "./attempt.ts";
import { FailedJobs, type FailedJobsOptions } from "./failed-jobs.ts";
import { type Lock, type Outcome, outcomes } from "./locks.ts";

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
  readonly #waiting = new Set<Attempt>();
  /** The attempts that hold a slot. */
  readonly #active = new Set<Attempt>();
  #startsJobs = true;

  constructor(options: JobRunnerOptions) {
    this.#options = options;
    this.#failedJobs = new FailedJobs(options);
  }

  /** The number of jobs that hold a slot or will need one. */
  get size(): number {
    let size = this.#active.size + this.#waiting.size;
    for (const locks of this.#reading) size += locks.length;
    return size;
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
          this.#waiting.add(new Attempt(lock, record));
          index++;
        } else lock.owner.settle(lock, outcomes.gap);
      }
    } catch (error) {
      for (const lock of locks) lock.owner.settle(lock, outcomes.unstarted);
      if (!context.signal.aborted) onFailed(faultOf(error));
    }
    this.#reading.delete(locks);
    this.startWaiting();
    onChange();
  }

  /** Starts as many waiting jobs as there are free slots. */
  startWaiting(): void {
    for (const attempt of this.#waiting) {
      if (!this.#startsJobs || attempt.lock.isLost) this.#end(attempt, outcomes.unstarted);
      else if (this.#active.size < this.#options.settings.concurrency) void this.#run(attempt);
    }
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
    this.startWaiting();
    // Kafka would count the release of a job as a failed attempt.
    if (!policy.isSordini) return;
    for (const attempt of this.#waiting) {
      if (nowMs - attempt.sinceMs >= surplusWaitMs) this.#end(attempt, outcomes.unstarted);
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
    if (this.#options.policy.isSordini) this.#startsJobs = false;
  }

  /** Releases the unfinished jobs to other workers. Sordini does not count that as an attempt. */
  async abandon(reason: SordiniError): Promise<void> {
    this.#startsJobs = false;
    for (const attempt of [...this.#waiting, ...this.#active]) {
      this.#end(attempt, outcomes.unstarted);
      attempt.controller.abort(reason);
    }
    await this.#failedJobs.close();
  }

  async #run(attempt: Attempt): Promise<void> {
    const { context, policy } = this.#options;
    this.#waiting.delete(attempt);
    this.#active.add(attempt);
    attempt.state = "running";
    attempt.sinceMs = context.runtime.clock.monotonicMs();
    try {
      if (attempt.lock.attempt > policy.attempts) {
        throw new NonRetriableError("The job's last attempt lost its worker or its lock");
      }
      await this.#handle(attempt);
      if (attempt.state === "running") this.#end(attempt, outcomes.accept);
    } catch (error) {
      if (attempt.state === "running") await this.#fail(attempt, error);
    }
  }

  #handle(attempt: Attempt): unknown {
    const { handler, context } = this.#options;
    const { record, lock } = attempt;
    if (!processChannel.hasSubscribers) return handler(record, attempt.context());
    // The function is async so that `asyncEnd` is published even if the handler throws at once.
    const handle = async (): Promise<unknown> => handler(record, attempt.context());
    const event: ProcessEvent = { group: context.group, record, attempt: lock.attempt };
    return processChannel.tracePromise(() => event.wrapHandler?.(handle) ?? handle(), event);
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
    (attempt.state === "waiting" ? this.#waiting : this.#active).delete(attempt);
    attempt.state = "ended";
    attempt.lock.owner.settle(attempt.lock, outcome);
    this.#options.onChange();
  }
}
