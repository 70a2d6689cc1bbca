import { inspect } from "node:util";
import { backoffMs } from "@sordini/base";
import { acknowledgeTypes, describeError, jobIdHeader } from "@sordini/model";
import { needsSordini } from "../cluster/calls.ts";
import { NonRetriableError, RetryAfter, SerializationError } from "../errors.ts";
import { waitingAgainMs } from "../limits.ts";
import { deadLetterOptions, sendDeadLetter } from "../run/dead-letters.ts";
import { failureReports, type ReportFailure } from "../run/failure-reports.ts";
import type { Producer } from "../types/producer.ts";
import { abortable, pause, withinDeadline, withJitter } from "../retries/waiting.ts";
import type { Attempt } from "./attempt.ts";
import type { QueueContext } from "./context.ts";
import { type Outcome, outcomes } from "./locks.ts";
import type { WorkerSettings } from "./settings.ts";
import type { FailurePolicy } from "./setup.ts";

export interface FailedJobsOptions {
  /** The context's signal is aborted when the worker abandons its jobs. */
  readonly context: QueueContext & { readonly signal: AbortSignal };
  readonly settings: WorkerSettings;
  readonly policy: FailurePolicy;
  /** Stops the worker. */
  readonly onFailed: (error: unknown) => void;
}

/** Reports a failed attempt, and decides between a retry and a dead letter. */
export class FailedJobs {
  readonly #options: FailedJobsOptions;
  readonly #report: ReportFailure;
  #producer: Producer | null = null;

  constructor(options: FailedJobsOptions) {
    this.#options = options;
    this.#report = failureReports(options.context.runtime, options.settings.onError);
  }

  /** Resolves to the acknowledgement for the attempt. Rejects if the worker abandons its jobs. */
  async handle(failed: Attempt, error: unknown): Promise<Outcome> {
    const { context, settings, policy, onFailed } = this.#options;
    const { runtime, group, signal } = context;
    const { topic, partition, offset } = failed.record;
    if (error instanceof RetryAfter && policy.isSordini) {
      // Without a delay, the broker would think that the job has not run.
      return { ...outcomes.unstarted, delayMs: Math.max(1, error.delayMs) };
    }
    const attempt = failed.lock.delivery.deliveryCount;
    const isFinal = error instanceof NonRetriableError || error instanceof SerializationError;
    const isLast = isFinal || attempt >= policy.attempts;
    const details = { topic, partition, offset, attempt, isLast };
    this.#report({ group, ...details, err: error });
    const { onError, maxProcessingMs } = settings;
    if (onError !== undefined) {
      const report = async (): Promise<unknown> => onError(error, details);
      await withinDeadline(runtime, abortable(report().catch(onFailed), signal), maxProcessingMs);
    }
    if (isLast && !policy.isSordini) return this.#produceLetter(failed, error);
    const { name, message, stack } = describeError(error, inspect);
    const reason = { errorName: name || "Error", errorMessage: message, errorStack: stack };
    if (isLast) return { type: acknowledgeTypes.reject, ...reason };
    const release = { type: acknowledgeTypes.release, delayMs: this.#delayMs(attempt, error) };
    return policy.isSordini ? { ...release, ...reason } : release;
  }

  /** Closes the dead-letter producer without a flush. Unacknowledged jobs are delivered again. */
  async close(): Promise<void> {
    await this.#producer?.close({ timeoutMs: 0 });
  }

  #delayMs(attempt: number, error: unknown): number {
    const { context, settings, onFailed } = this.#options;
    if (error instanceof RetryAfter) {
      if (error.delayMs > 0) onFailed(needsSordini("RetryAfter"));
      return error.delayMs;
    }
    const delays = { firstMs: settings.backoffMsFirst, growth: 2, maxMs: settings.backoffMsMax };
    return Math.ceil(withJitter(context.runtime.rng, backoffMs(attempt, delays)));
  }

  /**
   * Writes a dead letter on Apache Kafka. The worker holds the job's lock until the write succeeds,
   * because Kafka drops a job that has been released a few times.
   */
  async #produceLetter({ record, lock }: Attempt, error: unknown): Promise<Outcome> {
    const { runtime, group, signal, newProducer } = this.#options.context;
    const { deadLetter: topic, attempts: attemptsMax } = this.#options.policy;
    const attempts = Math.min(lock.delivery.deliveryCount, attemptsMax);
    // A redrive gives the job another position, so the letter must state its id.
    const added = record.headers.has(jobIdHeader) ? [] : [[jobIdHeader, record.id] as const];
    while (!lock.isLost && lock.outcome === null) {
      signal.throwIfAborted();
      const producer = (this.#producer ??= newProducer(deadLetterOptions));
      try {
        const reason = { group, error, attempts, runtime };
        await sendDeadLetter(record, reason, (letter) =>
          producer.send(topic, { ...letter, headers: [...added, ...letter.headers] }),
        );
        return outcomes.accept;
      } catch (err) {
        runtime.log?.warn({ group, topic, err }, "Could not write a dead letter");
        await pause(runtime, waitingAgainMs, signal);
      }
    }
    return outcomes.unstarted;
  }
}
