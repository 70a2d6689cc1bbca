import type { Clock, Millis, Timer, Timers } from "@sordini/base";
import { slowRetryMs } from "../limits.ts";

/**
 * Holds work to so many bytes a second: whoever took more than his share waits before the next.
 * What is owed is counted in bytes, so that a new rate holds for it too.
 */
export class Pace {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #bytesPerSecond: () => number;
  #owedBytes = 0;
  #seenMs: Millis = 0;
  #wait: { readonly timer: Timer; readonly end: (isDue: boolean) => void } | null = null;
  #isStopped = false;

  constructor(options: {
    readonly clock: Clock;
    readonly timers: Timers;
    /** Asked again and again: it may change. */
    readonly bytesPerSecond: () => number;
  }) {
    this.#clock = options.clock;
    this.#timers = options.timers;
    this.#bytesPerSecond = options.bytesPerSecond;
  }

  /**
   * Resolves to true when `bytes` more may be moved, or to false after `cancel` or `stop`. Only one
   * call may wait at a time.
   */
  async take(bytes: number): Promise<boolean> {
    for (;;) {
      if (this.#isStopped) return false;
      const waitMs = this.#waitMs();
      if (waitMs < 1) break; // no timer is that short
      if (!(await this.#sleep(Math.min(waitMs, slowRetryMs)))) return false;
    }
    this.#owedBytes += bytes;
    return true;
  }

  /** Ends the `take` that is waiting, if there is one. */
  cancel(): void {
    this.#wait?.timer.cancel();
    this.#wait?.end(false);
  }

  /** Ends the waiting `take` and all later ones. */
  stop(): void {
    this.#isStopped = true;
    this.cancel();
  }

  /** Until nothing is owed any more, at the rate of now. */
  #waitMs(): Millis {
    const [now, rate] = [this.#clock.monotonicMs(), this.#bytesPerSecond()];
    this.#owedBytes = Math.max(0, this.#owedBytes - ((now - this.#seenMs) / 1000) * rate);
    this.#seenMs = now;
    return (this.#owedBytes / rate) * 1000;
  }

  /** Resolves to false if the wait is cancelled. */
  #sleep(delayMs: Millis): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (isDue: boolean): void => {
        this.#wait = null;
        resolve(isDue);
      };
      this.#wait = { timer: this.#timers.after(delayMs, () => end(true)), end };
    });
  }
}
