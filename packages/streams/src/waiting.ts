import type { Timers } from "@sordini/base";
import { SordiniError } from "@sordini/client";

export interface Waiter {
  readonly timers: Timers;
  readonly signal: AbortSignal;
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
