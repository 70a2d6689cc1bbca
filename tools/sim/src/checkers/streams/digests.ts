// A second app counts the reports of the first one in windows. The first app's tasks write them at
// different event times, and from windows, timers and joins (I137).

import { InvariantViolation } from "../cluster-view.ts";
import { appPartitions, appTopics, visitSettings } from "./app.ts";
import type { ReadCommitted } from "./results.ts";

const { sizeMs, graceMs, periodMs } = visitSettings;
/** The first app holds a report back by at most two windows and a period. */
const delayMsMax = 2 * (sizeMs + graceMs) + periodMs;

/**
 * Throws InvariantViolation (I137) if a digest is repeated, or differs from the number of reports
 * in its window. Returns a description of a digest that is due but missing, if there is one (L15).
 */
export function checkDigests(read: ReadCommitted): string | undefined {
  const readAll = (topic: string) => appPartitions.flatMap((partition) => read(topic, partition));
  const reports = readAll(appTopics.reports).map(({ key, timestampMs = 0 }) => ({
    key,
    timestampMs,
    endMs: (Math.floor(timestampMs / sizeMs) + 1) * sizeMs,
  }));
  const missing = Map.groupBy(reports, ({ key, endMs }) => `${key} until ${endMs}`);
  for (const { key, value } of readAll(appTopics.digests)) {
    const { endMs, count } = JSON.parse(value ?? "") as { endMs: number; count: number };
    const window = `${key} until ${endMs}`;
    const expected = missing.get(window)?.length ?? 0;
    if (count !== expected) {
      throw new InvariantViolation("I137", `${window} has ${count} reports instead of ${expected}`);
    }
    missing.delete(window);
  }
  const reachedMs = Math.max(...reports.map(({ timestampMs }) => timestampMs)) - delayMsMax;
  const due = [...missing.values()].flat().find(({ endMs }) => endMs + graceMs <= reachedMs);
  return due && `the digest of ${due.key} until ${due.endMs} is missing`;
}
