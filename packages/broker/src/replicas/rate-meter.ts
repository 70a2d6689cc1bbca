import type { Millis } from "@sordini/base";

/** Bytes count for less as they age: after this time their weight has fallen to 1/e. */
const decayMs = 5_000;
/** A younger meter is treated as this old, so that its first bytes do not look like a huge rate. */
const ageMsMin = 1_000;

/** Measures a recent rate, as an exponentially weighted average since the meter was created. */
export class RateMeter {
  readonly #startedAtMs: Millis;
  #updatedAtMs: Millis;
  #weightedBytes = 0;

  constructor(nowMs: Millis) {
    this.#startedAtMs = nowMs;
    this.#updatedAtMs = nowMs;
  }

  record(bytes: number, nowMs: Millis): void {
    this.#weightedBytes = this.#weightedBytesAt(nowMs) + bytes;
    this.#updatedAtMs = nowMs;
  }

  bytesPerSecond(nowMs: Millis): number {
    const ageMs = Math.max(ageMsMin, nowMs - this.#startedAtMs);
    const weightedMs = decayMs * (1 - Math.exp(-ageMs / decayMs));
    return Math.round((this.#weightedBytesAt(nowMs) / weightedMs) * 1000);
  }

  #weightedBytesAt(nowMs: Millis): number {
    return this.#weightedBytes * Math.exp((this.#updatedAtMs - nowMs) / decayMs);
  }
}
