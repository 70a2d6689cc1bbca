import { outageAfterMs } from "../limits.ts";
import type { Probe } from "../types/probe.ts";
import type { Wait } from "./wait-reporter.ts";
import { inSeconds } from "./waiting.ts";

export function notReady(reason: string): Probe {
  return { isAlive: true, isReady: false, reason };
}

export function notAlive(error: unknown): Probe {
  const detail = error instanceof Error ? error.message : "a value that is not an Error was thrown";
  return { isAlive: false, isReady: false, reason: `Stopped after an error: ${detail}` };
}

/** Is ready unless a response is overdue by more than a failover takes. */
export function probeContact(overdueMs: number, failures?: Wait | null): Probe {
  if (overdueMs < outageAfterMs) return { isAlive: true, isReady: true, reason: null };
  const detail = failures?.stuck[0]?.error?.message ?? "no response";
  return notReady(`The cluster has been unavailable for ${inSeconds(overdueMs)}: ${detail}`);
}
