import type { Timers } from "@sordini/base";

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

/** Resolves after `delayMs`. Rejects with `signal.reason` if the signal is aborted first. */
export async function sleep(timers: Timers, delayMs: number, signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = timers.after(delayMs, resolve);
  try {
    await abortable(promise, signal);
  } finally {
    timer.cancel();
  }
}
