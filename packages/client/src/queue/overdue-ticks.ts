import { hash } from "node:crypto";
import { BoundedMap, type Millis, utf8Decode } from "@sordini/base";
import { jobBatchHeader, jobBatchOf, jobHeaders } from "@sordini/model";
import type { Attempt } from "./attempt.ts";
import type { FetchedJob } from "./job.ts";

/** The last tick of a repeating job that was not skipped. */
interface KeptTick {
  readonly tickMs: Millis;
  /** When it was delivered, by the cluster's clock. Its run starts after that. */
  readonly deliveredMs: Millis;
  /** Its distance from the nearest skipped tick, which estimates the job's period. */
  periodMs: Millis;
  /** When the first tick was skipped in its favour, by the worker's monotonic clock. */
  firstSkipMs: Millis | null;
}

/** Forgetting a repeating job only costs an extra run. */
const repeatingJobsMax = 10_000;

/**
 * Lets one run of a repeating job stand for several ticks (docs/design/queues.md#overdue-ticks).
 * If the tick of 07:00 is delivered at 10:30, those of 08:00, 09:00 and 10:00 are skipped. The kept
 * tick runs even if this worker dies, because only a first delivery is ever skipped.
 */
export class OverdueTicks {
  readonly #kept = new BoundedMap<string, KeptTick>(repeatingJobsMax);

  /** Decides whether to finish a job without a run. Call it once, when the job arrives. */
  skips({ record, lock, sinceMs: nowMs, isWanted }: Attempt): boolean {
    const { tickMs, id, rawKey, rawValue } = record;
    const { firstDeliveryMs: deliveredMs } = lock.delivery;
    if (tickMs === null || !deliveredMs || !isWanted || !isFromScheduler(record)) return false;
    // A run cannot stand for a tick whose content `repeat` has changed.
    const parts = [id.slice(0, id.lastIndexOf("@")), rawKey ?? "", rawValue ?? ""];
    for (const [name, value] of record.headers) {
      if (!jobHeaders.has(name)) parts.push(name, value ?? "");
    }
    const key = parts.map((part) => hash("sha256", part, "base64")).join();
    const kept = this.#kept.get(key);
    if (kept !== undefined && tickMs <= kept.deliveredMs) {
      kept.periodMs = Math.min(kept.periodMs, Math.abs(tickMs - kept.tickMs));
      kept.firstSkipMs ??= nowMs;
      // Otherwise, a queue that is always a day behind would run an hourly job once a day.
      if (nowMs - kept.firstSkipMs < kept.periodMs) return true;
    }
    this.#kept.set(key, { tickMs, deliveredMs, periodMs: Infinity, firstSkipMs: null });
    return false;
  }
}

/** A copy of a tick has the same headers, but is in the batch of another producer. */
function isFromScheduler({ headers, batch }: FetchedJob): boolean {
  const stated = headers.getAll(jobBatchHeader).at(-1);
  return stated ? utf8Decode(stated) === jobBatchOf(batch) : false;
}
