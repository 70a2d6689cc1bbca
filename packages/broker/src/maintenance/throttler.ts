import type { Clock, Millis, Timer, Timers } from "@sordini/base";
import { slowRetryMs } from "../limits.ts";
import { TokenBucket } from "../quotas/token-bucket.ts";

/** Limits work to a number of bytes per second. A call that exceeds the rate delays the next. */
export class Throttler {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #bytesPerSecond: () => number;
  readonly #bucket = new TokenBucket(1, { burstMs: 0 });
  #wait: { readonly timer: Timer; readonly end: (isDue: boolean) => void } | null = null;
  #isStopped = false;

  constructor(options: {
    readonly clock: Clock;
    readonly timers: Timers;
    /** Returns the current rate, which may change at any time. */
    readonly bytesPerSecond: () => number;
  }) {
    this.#clock = options.clock;
    this.#timers = options.timers;
    this.#bytesPerSecond = options.bytesPerSecond;
  }

  /**
   * Resolves to true when `bytes` more may be processed, or to false after `cancel` or `stop`. Only
   * one call may wait at a time.
   */
  async take(bytes: number): Promise<boolean> {
    for (;;) {
      if (this.#isStopped) return false;
      const waitMs = this.#waitMs();
      if (waitMs === 0) break;
      if (!(await this.#sleep(Math.min(waitMs, slowRetryMs)))) return false;
    }
    this.#bucket.take(bytes, this.#clock.monotonicMs());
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

  /** Returns how long the debt takes to repay at the current rate. */
  #waitMs(): Millis {
    const nowMs = this.#clock.monotonicMs();
    this.#bucket.setRate(this.#bytesPerSecond(), nowMs);
    return this.#bucket.debtMs(nowMs);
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
