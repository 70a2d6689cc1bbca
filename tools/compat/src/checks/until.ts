import { setTimeout as sleep } from "node:timers/promises";

const lookMs = 100;
/** A member that died is missed after its session, and its group's coordinator before. */
const changeMsMax = 60_000;

/** Polls until `isSo`; throws after a minute, with `what` was waited for. */
export async function until(what: () => string, isSo: () => Promise<boolean>): Promise<void> {
  for (let waitedMs = 0; waitedMs < changeMsMax; waitedMs += lookMs) {
    if (await isSo()) return;
    await sleep(lookMs);
  }
  throw new Error(`it took more than ${changeMsMax / 1000} s until ${what()}`);
}
