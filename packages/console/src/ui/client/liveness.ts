// Whether the page shows the present. Every query reports here, so a view cannot show old data
// without `components/out-of-date.tsx` saying so.

import { computed, signal } from "@preact/signals";
import type { ApiError } from "./http.ts";

/** The data that one query has given to the page. */
export interface Reading {
  readonly receivedAtMs: number;
  /** The data is out of date from this time on, unless a response has replaced it. */
  readonly expiresAtMs: number;
  /** Why the latest attempt to replace it failed. */
  readonly error: ApiError | null;
}

const readings = signal<readonly Reading[]>([]);

/** Counts a reading as part of the page, until the returned function is called. */
export function showReading(reading: Reading): () => void {
  readings.value = [...readings.peek(), reading];
  return () => (readings.value = readings.peek().filter((each) => each !== reading));
}

/** The time at which the page lost its node, or null while it is connected. */
export const disconnectedAtMs = signal<number | null>(null);

/** Without a quorum, requests may still succeed, but with what a broker knew before it was lost. */
export const lostQuorum = signal<{ readonly atMs: number; readonly cause: string } | null>(null);

/** Advances each second, and when the tab is shown, because a hidden tab's timers are delayed. */
export const nowMs = signal(Date.now());
const tick = () => (nowMs.value = Date.now());
setInterval(tick, 1000);
document.addEventListener("visibilitychange", tick);

/** The readings that should have been replaced by now. */
export const oldReadings = computed(() =>
  readings.value.filter(({ error, expiresAtMs }) => error !== null || expiresAtMs < nowMs.value),
);

export const isLive = computed(
  () => oldReadings.value.length === 0 && !disconnectedAtMs.value && !lostQuorum.value,
);

/**
 * When the oldest polled data had arrived as the page ceased to be live, or null while it is live.
 * It follows only `isLive`, so the queries that fail later do not move it.
 */
export const outOfDateSinceMs = computed(() => {
  if (isLive.value) return null;
  const polled = readings.peek().filter(({ expiresAtMs }) => expiresAtMs < Infinity);
  const failedAtMs = lostQuorum.peek()?.atMs ?? disconnectedAtMs.peek() ?? Date.now();
  return Math.min(failedAtMs, ...polled.map(({ receivedAtMs }) => receivedAtMs));
});
