import type { Millis, Timers } from "@sordini/base";

/** Resolves after `delayMs`. It cannot be cancelled, so check for a shutdown afterwards. */
export function delay(timers: Pick<Timers, "after">, delayMs: Millis): Promise<void> {
  return new Promise((resolve) => timers.after(delayMs, resolve));
}
