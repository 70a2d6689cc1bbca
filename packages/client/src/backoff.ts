import { type DelayRange, type Millis, retry } from "@sordini/base";
import { ConnectionError, SordiniError, TimeoutError } from "./errors.ts";
import { Deadline } from "./runtime/deadline.ts";
import type { Runtime } from "./runtime/runtime.ts";
import { pause, retryDelayMs } from "./waiting.ts";

export interface BackoffContext {
  readonly runtime: Pick<Runtime, "clock" | "timers" | "rng">;
  readonly signal?: AbortSignal | undefined;
}

export interface RetryPolicy extends DelayRange {
  /** The time for all attempts together. */
  readonly timeoutMs: number;
  /** Selects the SordiniErrors that are retried. Default: the retriable ones. */
  readonly isRetried?: (error: SordiniError) => boolean;
  /** Called before each pause. It may throw to end the retries. */
  readonly onRetry?: (error: SordiniError, attempt: number) => void;
}

/**
 * Runs `retry` with a deadline. Rejects with an error that is not retried, with the last error
 * after the deadline, or with the reason of an aborted signal. An attempt must limit its own time.
 *
 * @example await retryCall(context, { timeoutMs }, ({ leftMs }) => send(leftMs));
 */
export async function retryCall<Result>(
  context: BackoffContext,
  policy: RetryPolicy,
  attempt: (deadline: Deadline) => Promise<Result>,
): Promise<Result> {
  const { timeoutMs, isRetried = (error) => error.retriable, onRetry, ...delays } = policy;
  const deadline = new Deadline(context.runtime, timeoutMs);
  const { timers, rng } = context.runtime;
  const onError = (error: unknown, count: number): void => {
    if (!(error instanceof SordiniError && isRetried(error))) throw error;
    if (!hasTimeToRetry(deadline, error, count)) throw error;
    onRetry?.(error, count);
  };
  try {
    const options = { ...delays, timers, rng, signal: context.signal, onError };
    return await retry(options, () => attempt(deadline));
  } finally {
    deadline.cancel();
  }
}

/** A broker that has responded gets a second attempt, even if the first took all the time. */
export function hasTimeToRetry(deadline: Deadline, error: SordiniError, attempt: number): boolean {
  const hasResponded = !(error instanceof TimeoutError || error instanceof ConnectionError);
  return !deadline.isExpired || (attempt === 1 && hasResponded);
}

/** Counts and spaces the rounds of a loop that polls, makes partial progress, or never ends. */
export class Backoff {
  readonly #context: BackoffContext;
  readonly #deadlineMs: Millis;
  #attempt = 1;

  constructor(context: BackoffContext, timeoutMs: Millis = Infinity) {
    this.#context = context;
    this.#deadlineMs = context.runtime.clock.monotonicMs() + timeoutMs;
  }

  /** The number of the current attempt, counted from 1. */
  get attempt(): number {
    return this.#attempt;
  }

  get isExpired(): boolean {
    return this.#context.runtime.clock.monotonicMs() >= this.#deadlineMs;
  }

  /** Waits until the next attempt may start. Rejects with the reason of an aborted signal. */
  pause(options?: DelayRange): Promise<void> {
    const { runtime, signal } = this.#context;
    return pause(runtime, retryDelayMs(runtime.rng, this.#attempt++, options), signal);
  }

  /** Returns to the shortest delay, after an attempt has succeeded. */
  reset(): void {
    this.#attempt = 1;
  }
}
