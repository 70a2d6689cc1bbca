// An app sets a timeout for each request, behind a `keyBy`, and clears it if an answer comes. It
// reports each call of its processor, so the committed reports are the calls that count (I154).

import { InvariantViolation } from "../cluster-view.ts";
import { appName, appPartitions } from "./app.ts";
import type { ReadCommitted } from "./results.ts";

export const timeoutTopics = {
  requests: `${appName}-requests`,
  calls: `${appName}-calls`,
} as const;

/** It is an answer if it has no delay. */
export interface Request {
  readonly delayMs?: number;
}

export interface Call extends Request {
  readonly kind: "set" | "cleared" | "fired";
  readonly nodeId: number;
  /** The world's time. */
  readonly atMs: number;
}

export interface TimeoutHistory {
  /** When the answer of each key was acknowledged. */
  readonly answeredMs: ReadonlyMap<string, number>;
  /** When each process has begun to commit a transaction, in order. */
  readonly commitsMs: ReadonlyMap<number, readonly number[]>;
}

/** Wall clocks show whole milliseconds. */
const roundingMs = 2;

/**
 * Throws InvariantViolation (I154) if a timeout has fired twice, early, or in spite of an answer.
 * Returns a description of a request or a timeout that is still open, if there is one (L15).
 */
export function checkTimeouts(read: ReadCommitted, history: TimeoutHistory): string | undefined {
  const readAll = (topic: string) => appPartitions.flatMap((partition) => read(topic, partition));
  const byKey = Map.groupBy(readAll(timeoutTopics.calls), ({ key }) => key);
  let open: string | undefined;
  for (const key of new Set(readAll(timeoutTopics.requests).map((record) => record.key))) {
    const calls = (byKey.get(key) ?? []).map(({ value }) => JSON.parse(value ?? "") as Call);
    const fault = faultOf(key, calls, history);
    if (fault !== null) throw new InvariantViolation("I154", `the timeout of ${key} ${fault}`);
    if (calls.length < 2) open = `the timeout of ${key} has neither fired nor been cleared`;
  }
  return open;
}

function faultOf(key: string, calls: readonly Call[], history: TimeoutHistory): string | null {
  const kinds = calls.map(({ kind }) => kind).join(", ");
  if (!/^(set(, fired)?(, cleared)?)?$/.test(kinds)) return `was ${kinds}`;
  const [set, fired] = calls;
  if (set === undefined || fired?.kind !== "fired") return null;
  // The call was committed no earlier than by its process's next attempt.
  const commitMs = history.commitsMs.get(set.nodeId)?.find((atMs) => atMs >= set.atMs) as number;
  const dueMs = commitMs + (set.delayMs as number) - roundingMs;
  if (!(fired.atMs >= dueMs)) return `fired at ${fired.atMs}, before it was due at ${dueMs}`;
  const answeredMs = history.answeredMs.get(key) ?? Infinity;
  return answeredMs < dueMs
    ? `was due at ${dueMs}, and answered at ${answeredMs}, but fired`
    : null;
}
