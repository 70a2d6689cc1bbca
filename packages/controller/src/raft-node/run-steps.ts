import type { Steps, Timers } from "@sordini/base";

/** Runs one step per event-loop tick, the first immediately, so that other work can interleave. */
export async function runAcrossTicks<T>(steps: Steps<T>, timers: Pick<Timers, "soon">): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    await new Promise<void>((resolve) => timers.soon(resolve));
  }
}
