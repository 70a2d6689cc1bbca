import type { Millis } from "@sordini/base";
import { ConnectionError, SordiniError, TimeoutError } from "./errors.ts";
import { Deadline } from "./runtime/deadline.ts";
import type { Runtime } from "./runtime/runtime.ts";
import { type DelayRange, pause, retryDelayMs } from "./waiting.ts";

export interface BackoffContext {
  readonly runtime: Pick<Runtime, "clock" | "timers" | "rng">;
  readonly signal?: AbortSignal | undefined;
}

export interface RetryPolicy extends DelayRange {
  /** The time for all attempts together. Default: no limit. */
  readonly timeoutMs?: number;
  /** Selects the SordiniErrors that are retried. Default: the retriable ones. */
  readonly isRetried?: (error: SordiniError) => boolean;
  /** Called before each pause. It may throw to end the retries. */
  readonly onRetry?: (error: SordiniError, attempt: number) => void;
}

/**
 * Calls `attempt` until it resolves. Rejects with an error that is not retried, with the last error
 * after the deadline, or with the reason of an aborted signal. An attempt must limit its own time.
 *
 * @example await retry(context, { timeoutMs }, ({ leftMs }) => send(leftMs));
 */
export async function retry<Result>(
  context: BackoffContext,
  policy: RetryPolicy,
  attempt: (deadline: Deadline) => Promise<Result>,
): Promise<Result> {
  const { timeoutMs = Infinity, isRetried = (error) => error.retriable, onRetry } = policy;
  const deadline = new Deadline(context.runtime, timeoutMs);
  const backoff = new Backoff(context);
  try {
    for (;;) {
      try {
        return await attempt(deadline);
      } catch (error) {
        if (!(error instanceof SordiniError && isRetried(error))) throw error;
        if (deadline.isExpired && !backoff.allowsLateRetry(error)) throw error;
        onRetry?.(error, backoff.attempt);
      }
      await backoff.pause(policy);
    }
  } finally {
    deadline.cancel();
  }
}

/** Counts and spaces the attempts of `retry`, and of loops that poll or that never end. */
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

  /** A broker that has responded gets a second attempt, even if the first took all the time. */
  allowsLateRetry(error: SordiniError): boolean {
    const hasResponded = !(error instanceof TimeoutError || error instanceof ConnectionError);
    return this.#attempt === 1 && hasResponded;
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
