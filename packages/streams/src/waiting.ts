import type { Timers } from "@sordini/base";
import { SordiniError } from "@sordini/client";

/** Settles like `promise`, but rejects with `signal.reason` as soon as the signal is aborted. */
export async function abortable<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  const aborted = Promise.withResolvers<never>();
  const onAbort = (): void => aborted.reject(signal.reason);
  if (signal.aborted) onAbort();
  signal.addEventListener("abort", onAbort, { once: true });
  try {
    return await Promise.race([aborted.promise, promise]);
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}

export interface Waiter {
  readonly timers: Timers;
  readonly signal: AbortSignal;
}

/** Resolves after `delayMs`, or as soon as the signal is aborted. */
export function sleep({ timers, signal }: Waiter, delayMs: number): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = (): void => {
      timer.cancel();
      signal.removeEventListener("abort", finish);
      resolve();
    };
    const timer = timers.after(delayMs, finish);
    signal.addEventListener("abort", finish);
  });
}

/** Resolves to true once `promise` resolves, or to false after `timeoutMs`. */
export async function resolvesWithin(
  timers: Timers,
  promise: Promise<unknown>,
  timeoutMs: number,
): Promise<boolean> {
  const timeout = Promise.withResolvers<boolean>();
  const timer = timers.after(timeoutMs, () => timeout.resolve(false));
  try {
    return await Promise.race([promise.then(() => true), timeout.promise]);
  } finally {
    timer.cancel();
  }
}

/** Returns the delay before retry number `attempt`, counted from 1. It doubles up to `max`. */
export function backoffMs(attempt: number, range: { min: number; max: number }): number {
  return Math.min(range.min * 2 ** (attempt - 1), range.max);
}

export function isRetriable(error: unknown): error is SordiniError {
  return error instanceof SordiniError && error.retriable;
}

/** Returns a function whose callers in the same tick share one call of `action`. */
export function oncePerTick<T>(action: () => Promise<T>): () => Promise<T> {
  let next: Promise<T> | null = null;
  return () => {
    next ??= Promise.resolve().then(() => {
      next = null;
      return action();
    });
    return next;
  };
}
