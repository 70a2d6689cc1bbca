import type { Clock, Millis } from "@sordini/base";
import type { StorageLimits } from "../limits.ts";

/** Bypassing the journal costs two syncs: one for the segment and one for a journal entry. */
const syncsPerDirectWrite = 2;
/**
 * The journal entry for a direct write lists all segments of the log. If a log has more segments
 * than this, its minimum size for a direct write grows in proportion.
 */
const cheapSegmentsMax = 128;
/** An estimate is stale after this long. The next large append takes the path that updates it. */
const staleAfterMs: Millis = 1_000;
/**
 * The length of a RecentMinimum window. Under steady load, a sample is kept for one to two windows.
 */
const windowMs: Millis = 5_000;

type Bounds = Pick<StorageLimits, "directBytesMin" | "directBytesMax">;

/**
 * Decides whether a log's appends are copied to the journal or synced directly in their segment.
 * The direct path is cheaper if the copy would take longer than the additional syncs
 * (docs/design/storage.md#journal). Both costs are estimated from the durations of journal writes:
 * small writes give the time per sync, and large writes give the time per byte. Each estimate is a
 * recent minimum, because a busy event loop inflates most measurements.
 */
export class WriteCosts {
  readonly #clock: Clock;
  readonly #bounds: Bounds;
  readonly #syncMs = new RecentMinimum();
  readonly #msPerByte = new RecentMinimum();

  constructor(clock: Clock, bounds: Bounds) {
    this.#clock = clock;
    this.#bounds = bounds;
  }

  /** Records a durable journal write that began at `startMs`, with `payloadBytes` of batches. */
  noteJournalWrite({ startMs, payloadBytes }: { startMs: Millis; payloadBytes: number }): void {
    const nowMs = this.#clock.monotonicMs();
    const durationMs = nowMs - startMs;
    if (payloadBytes < this.#bounds.directBytesMin) {
      this.#syncMs.add({ value: durationMs, nowMs });
      return;
    }
    // The sync time is subtracted. Otherwise a slow sync would inflate the time per byte, and make
    // the direct path look cheaper than it is.
    const syncMs = Number.isFinite(this.#syncMs.value) ? this.#syncMs.value : 0;
    this.#msPerByte.add({ value: Math.max(0, durationMs - syncMs) / payloadBytes, nowMs });
  }

  /** Returns true if a log that has `sizeBytes` of appends in a group should bypass the journal. */
  prefersDirect({ sizeBytes, segmentCount }: { sizeBytes: number; segmentCount: number }): boolean {
    const { directBytesMin, directBytesMax } = this.#bounds;
    if (sizeBytes >= directBytesMax) return true;
    if (sizeBytes < directBytesMin * Math.max(1, segmentCount / cheapSegmentsMax)) return false;
    // Under a steady load of large appends, each path measures only one of the two costs. A
    // journaled write measures the time per byte, and the small journal entry of a direct write
    // measures the sync time.
    const nowMs = this.#clock.monotonicMs();
    if (this.#msPerByte.isStale(nowMs)) return false;
    if (this.#syncMs.isStale(nowMs)) return true;
    return sizeBytes * this.#msPerByte.value > syncsPerDirectWrite * this.#syncMs.value;
  }
}

/**
 * Tracks the minimum of recent samples. It keeps one minimum for the current time window and one
 * for the previous window, and reports the lower of the two. Only `add` starts a new window, so old
 * samples do not expire while no new ones arrive.
 */
class RecentMinimum {
  #current = Number.POSITIVE_INFINITY;
  #previous = Number.POSITIVE_INFINITY;
  #windowStartMs = Number.NEGATIVE_INFINITY;
  #addedMs = Number.NEGATIVE_INFINITY;

  get value(): number {
    return Math.min(this.#current, this.#previous);
  }

  isStale(nowMs: Millis): boolean {
    return nowMs - this.#addedMs >= staleAfterMs;
  }

  add({ value, nowMs }: { readonly value: number; readonly nowMs: Millis }): void {
    this.#addedMs = nowMs;
    if (nowMs - this.#windowStartMs < windowMs) {
      this.#current = Math.min(this.#current, value);
      return;
    }
    this.#previous = this.#current;
    this.#current = value;
    this.#windowStartMs = nowMs;
  }
}
