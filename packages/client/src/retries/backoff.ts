import { type DelayRange, retry } from "@sordini/base";
import { ConnectionError, SordiniError, TimeoutError } from "../errors.ts";
import { Deadline } from "../runtime/deadline.ts";
import type { Runtime } from "../runtime/runtime.ts";

interface RetryContext {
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
  context: RetryContext,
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
