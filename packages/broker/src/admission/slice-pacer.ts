import { type EventLoop, type Millis, timeSliceMs } from "@sordini/base";

/** Timers cannot wait for less, so shorter pauses add up until they reach this. */
const pauseMsMin = 1;

/**
 * Starts the time slices of large requests, and leaves half of the time to all other work. The
 * pause after a slice is as long as the slice took, but at most `timeSliceMs`. For example, ten
 * requests of 0.1 ms each run in consecutive event-loop ticks, and then the next one waits 1 ms.
 */
export class SlicePacer {
  readonly #loop: EventLoop;
  readonly #intervalMsMin: Millis;
  #resumeAtMs = Number.NEGATIVE_INFINITY;

  /** Two slices start at least `intervalMsMin` apart on average, however short they are. */
  constructor(loop: EventLoop, intervalMsMin: Millis) {
    this.#loop = loop;
    this.#intervalMsMin = intervalMsMin;
  }

  /** Calls `slice` once the pause is over, but never synchronously. */
  soon(slice: () => void): void {
    const { clock, timers } = this.#loop;
    let startMs: Millis | null = null;
    const onPauseEnded = (): void => {
      this.#resumeAtMs = Number.NEGATIVE_INFINITY;
      this.soon(slice);
    };
    timers.soon(() => {
      const now = clock.monotonicMs();
      const pauseMs = this.#resumeAtMs - now;
      if (pauseMs >= pauseMsMin) return void timers.after(pauseMs, onPauseEnded);
      startMs = now;
      slice();
    });
    // A request resumes in a microtask, so only a second callback can see how long it ran.
    timers.soon(() => {
      if (startMs === null) return;
      const now = clock.monotonicMs();
      const intervalMs = Math.max(2 * (now - startMs), this.#intervalMsMin);
      const resumeAtMs = Math.max(this.#resumeAtMs, startMs) + intervalMs;
      this.#resumeAtMs = Math.min(resumeAtMs, now + timeSliceMs);
    });
  }

  /** Delays the next slice by `timeSliceMs`, however short the current one was. */
  pauseFully(): void {
    this.#resumeAtMs = this.#loop.clock.monotonicMs() + timeSliceMs;
  }
}
