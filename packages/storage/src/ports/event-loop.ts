import type { Timers } from "@sordini/base";

/** Resolves at the end of the current event-loop tick, so that a long job lets other work run. */
export function yieldToEventLoop(timers: Pick<Timers, "soon">): Promise<void> {
  return new Promise((resolve) => timers.soon(resolve));
}
