import type { Timers } from "@sordini/base";

export interface Waiter {
  readonly timers: Timers;
  readonly signal: AbortSignal;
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
