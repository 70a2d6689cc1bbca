import { setTimeout as sleep } from "node:timers/promises";

const pollMs = 100;
/** This is long enough for a coordinator failover followed by a session timeout. */
const waitMsMax = 60_000;

/** Polls until `condition` holds. Throws after a minute, with the text that `describe` returns. */
export async function until(
  describe: () => string,
  condition: () => Promise<boolean>,
): Promise<void> {
  for (let waitedMs = 0; waitedMs < waitMsMax; waitedMs += pollMs) {
    if (await condition()) return;
    await sleep(pollMs);
  }
  throw new Error(`Timed out after ${waitMsMax / 1000} s waiting until ${describe()}`);
}
