import { setTimeout as sleep } from "node:timers/promises";

const pollMs = 10;

/** Polls until `condition` is true. Throws after `waitMsMax`, by default ten minutes. */
export async function until(
  description: string,
  condition: () => boolean | Promise<boolean>,
  waitMsMax = 600_000,
): Promise<void> {
  const deadlineMs = performance.now() + waitMsMax;
  while (!(await condition())) {
    if (performance.now() > deadlineMs) throw new Error(`Timed out waiting until ${description}`);
    await sleep(pollMs);
  }
}

/** Returns the seconds that `action` takes. */
export async function timed(action: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await action();
  return (performance.now() - startedMs) / 1000;
}
