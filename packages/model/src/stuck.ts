// These rules say what holds up work now. The browser loads this file, so it imports nothing.

/** Work that has waited for less than this time is not reported, because a restart explains it. */
const ordinaryWaitMs = 10_000;

/** A queue is reported once a job has waited this long, even if it has workers. */
export const unattendedMs = 5 * 60_000;

/** The counts of a queue. Null is unknown. */
export interface QueueProgress {
  readonly workers: number | null;
  readonly unfinished: number | null;
  readonly oldestAgeMs: number | null;
  readonly pausedTopics: readonly string[] | null;
}

/** Returns why a queue's jobs are waiting, or null if nothing shows that they are stuck. */
export function findQueueObstacle(queue: QueueProgress): "paused" | "noWorker" | "oldJob" | null {
  const { workers, unfinished, oldestAgeMs, pausedTopics } = queue;
  if (unfinished === null || unfinished === 0) return null;
  // Kafka does not report the age.
  if (oldestAgeMs !== null && oldestAgeMs < ordinaryWaitMs) return null;
  if (pausedTopics !== null && pausedTopics.length > 0) return "paused";
  if (workers === 0) return "noWorker";
  return oldestAgeMs !== null && oldestAgeMs > unattendedMs ? "oldJob" : null;
}

/** Whether a transaction of this age delays read_committed consumers noticeably. */
export function isLongOpen(ageMs: number): boolean {
  return ageMs >= ordinaryWaitMs;
}
