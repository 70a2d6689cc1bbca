import type { Millis } from "@sordini/base";
import { brokersOf, type Image } from "@sordini/metadata";
import { InvariantViolation } from "./cluster-view.ts";

/** How soon after a disk or a link degrades the writes must be back to normal (L16). */
const recoveryMsMax = 5_000;
/** The longest normal write. It is shorter than one sync of a slow disk. */
const normalMsMax = 1_500;

interface TimedFault {
  readonly description: string;
  readonly atMs: Millis;
  /** The session timeout if the fault can silence a broker's heartbeats, and otherwise 0. */
  readonly silenceMs: Millis;
}

/** Checks a write that began at `startMs`, and has either just ended or is still waiting. */
export function checkWriteTime(
  fault: TimedFault,
  { startMs, nowMs }: { readonly startMs: Millis; readonly nowMs: Millis },
): void {
  const recoveryMs = Math.max(recoveryMsMax, fault.silenceMs + normalMsMax);
  if (nowMs <= Math.max(fault.atMs + recoveryMs, startMs + normalMsMax)) return;
  const waited = `a write has waited for ${Math.round(nowMs - startMs)} ms`;
  const since = `${Math.round(nowMs - fault.atMs)} ms after ${fault.description}`;
  throw new InvariantViolation("L16", `${waited}, ${since}`);
}

/** Checks that no broker is degraded, in a `situation` in which none delays commits alone (I75). */
export function checkNoneDegraded(image: Image, situation: string): void {
  const broker = brokersOf(image).find(({ degraded }) => degraded !== undefined);
  if (broker === undefined) return;
  const text = `${situation}, but broker ${broker.brokerId} is degraded: ${broker.degraded}`;
  throw new InvariantViolation("I75", text);
}
