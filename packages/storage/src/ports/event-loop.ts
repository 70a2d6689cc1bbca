import type { Timers } from "@sordini/base";

/**
 * Resolves at the end of the current event-loop tick. It divides long work that requests or
 * elections wait for. All other jobs use `backgroundOf`.
 */
export function yieldToEventLoop(timers: Pick<Timers, "soon">): Promise<void> {
  return new Promise((resolve) => timers.soon(resolve));
}
