import { Fifo, type Millis, type Timer } from "@sordini/base";
import type { Runtime } from "../runtime/runtime.ts";
import type { RateLimit } from "../types/queue.ts";

/**
 * Allows `max` starts in any period of `durationMs`. A token bucket or a fixed window would allow
 * twice as many around the end of a period, which an API with the same limit would refuse.
 */
export class RateLimiter {
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  readonly #limit: RateLimit;
  readonly #onAvailable: () => void;
  /** When each recent start stops counting. There are at most `max`. */
  readonly #expiries = new Fifo<Millis>();
  #timer: Timer | null = null;

  constructor(runtime: Runtime, limit: RateLimit, onAvailable: () => void) {
    this.#runtime = runtime;
    this.#limit = limit;
    this.#onAvailable = onAvailable;
  }

  /** The number of jobs that may start now. */
  get available(): number {
    return this.#limit.max - this.#expiries.length;
  }

  /** Counts a start. Requires that one is available. */
  take(): void {
    const { durationMs } = this.#limit;
    this.#expiries.push(this.#runtime.clock.monotonicMs() + durationMs);
    this.#timer ??= this.#runtime.timers.after(durationMs, this.#expire);
  }

  close(): void {
    this.#timer?.cancel();
  }

  readonly #expire = (): void => {
    const { clock, timers } = this.#runtime;
    const nowMs = clock.monotonicMs();
    while ((this.#expiries.first ?? Infinity) <= nowMs) this.#expiries.shift();
    const nextMs = this.#expiries.first;
    this.#timer =
      nextMs === undefined ? null : timers.after(Math.ceil(nextMs - nowMs), this.#expire);
    this.#onAvailable();
  };
}
