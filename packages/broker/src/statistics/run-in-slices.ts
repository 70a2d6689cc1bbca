import type { Steps, Timers } from "@sordini/base";
import { yieldToEventLoop } from "@sordini/storage";
import { statisticsStepsPerTickMax } from "../limits.ts";

/** Runs a computation with very short steps, and lets other work run after every thousand. */
export async function runInSlices<T>(steps: Steps<T>, timers: Pick<Timers, "soon">): Promise<T> {
  for (let count = 1; ; count++) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (count % statisticsStepsPerTickMax === 0) await yieldToEventLoop(timers);
  }
}
