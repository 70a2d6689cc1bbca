import { setTimeout as sleep } from "node:timers/promises";

const pollMs = 10;
const waitMsMax = 600_000;

/** Polls until `holds`; throws after ten minutes. */
export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + waitMsMax;
  while (!(await holds())) {
    if (performance.now() > deadlineMs) throw new Error(`gave up waiting until ${what}`);
    await sleep(pollMs);
  }
}
