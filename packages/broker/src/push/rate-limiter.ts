import type { Clock, Timer, Timers } from "@sordini/base";
import { catchUpBurstMs, slowRetryMs } from "../limits.ts";
import { TokenBucket } from "../quotas/token-bucket.ts";

export interface RateLimiterOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  /** Returns the current rate, which must be positive and may change at any time. */
  readonly bytesPerSecond: () => number;
}

/** A rate that several replication streams share. Waiting streams are woken in order. */
export class RateLimiter {
  readonly #options: RateLimiterOptions;
  readonly #bucket = new TokenBucket(1, { burstMs: catchUpBurstMs });
  readonly #waiters = new Set<() => void>();
  #timer: Timer | null = null;

  constructor(options: RateLimiterOptions) {
    this.#options = options;
  }

  /** Returns true if the caller may go on now. Otherwise calls `wake` when it should try again. */
  admits(wake: () => void): boolean {
    if (this.#debtMs() === 0) return true;
    this.#waiters.add(wake);
    this.#startTimer();
    return false;
  }

  /** Charges the bytes that were admitted. Any excess delays the next caller. */
  take(bytes: number): void {
    this.#bucket.take(bytes, this.#options.clock.monotonicMs());
  }

  /** Withdraws a callback that was passed to `admits`. */
  cancel(wake: () => void): void {
    this.#waiters.delete(wake);
    if (this.#waiters.size > 0) return;
    this.#timer?.cancel();
    this.#timer = null;
  }

  #debtMs(): number {
    const nowMs = this.#options.clock.monotonicMs();
    this.#bucket.setRate(this.#options.bytesPerSecond(), nowMs);
    return this.#bucket.debtMs(nowMs);
  }

  /** A long wait is split into short ones, because the rate may be raised in the meantime. */
  #startTimer(): void {
    if (this.#timer !== null || this.#waiters.size === 0) return;
    const delayMs = Math.min(Math.max(1, this.#debtMs()), slowRetryMs);
    this.#timer = this.#options.timers.after(delayMs, () => {
      this.#timer = null;
      const [first] = this.#waiters;
      if (first !== undefined && this.#debtMs() === 0) {
        this.#waiters.delete(first);
        first();
      }
      this.#startTimer();
    });
  }
}
