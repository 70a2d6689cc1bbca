import type { MoveProgress } from "../../types/move-admin.ts";

/** The rate is measured over about this long, and not over less than the minimum. */
const windowMs = 10_000;
const windowMsMin = 1_000;

/**
 * Measures how fast the bytes left fall during a wait. Leaders report rates only for running moves,
 * so the sum of those is far too low when each partition is copied within a second or two.
 */
export class OverallRate {
  /** The oldest comes first. */
  #samples: { readonly atMs: number; readonly bytesLeft: number }[] = [];

  /** Returns `progress` with the measured rate and its time left, if that rate is higher. */
  correct(progress: MoveProgress, nowMs: number): MoveProgress {
    const { bytesLeft, timeLeftMs } = progress;
    if (bytesLeft === null) return progress;
    this.#samples = this.#samples.filter(({ atMs }) => nowMs - atMs <= windowMs);
    const [oldest] = this.#samples;
    this.#samples.push({ atMs: nowMs, bytesLeft });
    // Without a time left, a move is blocked or nothing is being copied.
    if (oldest === undefined || nowMs - oldest.atMs < windowMsMin || timeLeftMs === null) {
      return progress;
    }
    const rate = Math.round((1_000 * (oldest.bytesLeft - bytesLeft)) / (nowMs - oldest.atMs));
    if (rate <= progress.bytesPerSecond) return progress;
    return { ...progress, bytesPerSecond: rate, timeLeftMs: Math.ceil((1_000 * bytesLeft) / rate) };
  }
}
