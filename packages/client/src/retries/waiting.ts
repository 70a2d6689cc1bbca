import { backoffMs, type Rng, sleep, withJitter } from "@sordini/base";
import { retriedPartitionsPerMs, bulkRetryDelayMsMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";

export { abortable, withJitter } from "@sordini/base";
export { withinDeadline } from "../runtime/deadline.ts";

// Helpers for backoff, timeouts and abort signals.

type WithTimers = Pick<Runtime, "timers">;

/** Returns the backoff before retry number `attempt`, counted from 1, with jitter. */
export function retryDelayMs(rng: Rng, attempt: number): number {
  return withJitter(rng, backoffMs(attempt));
}

/** Returns the minimum backoff before retrying a request for this many partitions. */
export function bulkRetryDelayMs(partitionCount: number): number {
  return Math.min(Math.floor(partitionCount / retriedPartitionsPerMs), bulkRetryDelayMsMax);
}

/** Formats a duration for messages, such as "1.5 s". */
export function inSeconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

/** Sleeps for `ms`. Rejects with `signal.reason` if the signal is aborted. */
export async function pause(
  { timers }: WithTimers,
  ms: number,
  signal?: AbortSignal,
): Promise<void> {
  await sleep(timers, ms, signal);
  signal?.throwIfAborted();
}

/** Returns a promise that rejects with `reason`, which may be any caught value. */
export async function rejected(reason: unknown): Promise<never> {
  throw reason;
}

/**
 * Calls an application callback. An exception becomes an unhandled rejection, so that it does not
 * end the producer or consumer.
 */
export function callBack(call: () => void): void {
  try {
    call();
  } catch (error) {
    void rejected(error);
  }
}
