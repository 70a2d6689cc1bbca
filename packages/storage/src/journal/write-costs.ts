import type { Clock, Millis } from "@sordini/base";
import type { StorageLimits } from "../limits.ts";

/** Bypassing the journal costs two syncs: one for the segment and one for a journal entry. */
const syncsPerDirectWrite = 2;
/** That entry lists all segments of the log. Beyond this many, only larger appends justify it. */
const cheapSegmentsMax = 128;
/** If a cost was last measured this long ago, a large append takes the path that measures it. */
const staleAfterMs: Millis = 1_000;
/** A measurement counts for at least this long, and under load for at most twice as long. */
const windowMs: Millis = 5_000;

type Bounds = Pick<StorageLimits, "directBytesMin" | "directBytesMax">;

/**
 * Decides whether a log's appends are copied to the journal or synced in their segment, which is
 * cheaper once the copy would take longer than the additional syncs (docs/adr/0069). It learns both
 * costs from the journal's writes: small ones show the time of a sync, and large ones the time per
 * byte. It uses recent minimums, because a busy event loop adds to most measurements.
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
    // A slow sync must not count as time per byte, or it would make direct syncs look cheap.
    const syncMs = Number.isFinite(this.#syncMs.value) ? this.#syncMs.value : 0;
    this.#msPerByte.add({ value: Math.max(0, durationMs - syncMs) / payloadBytes, nowMs });
  }

  /** Returns true if a log that has `sizeBytes` of appends in a group should bypass the journal. */
  prefersDirect({ sizeBytes, segmentCount }: { sizeBytes: number; segmentCount: number }): boolean {
    const { directBytesMin, directBytesMax } = this.#bounds;
    if (sizeBytes >= directBytesMax) return true;
    if (sizeBytes < directBytesMin * Math.max(1, segmentCount / cheapSegmentsMax)) return false;
    // Under a steady load of large appends, each path measures only one of the two costs. The
    // direct path ends with a small journal write.
    const nowMs = this.#clock.monotonicMs();
    if (this.#msPerByte.isStale(nowMs)) return false;
    if (this.#syncMs.isStale(nowMs)) return true;
    return sizeBytes * this.#msPerByte.value > syncsPerDirectWrite * this.#syncMs.value;
  }
}

/** The smallest value of the current window of time and of the previous one. */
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
