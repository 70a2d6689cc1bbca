import type { Clock, Millis } from "@sordini/base";
import { countedPauseMsMax, senderTickMs } from "../limits.ts";

/**
 * Measures deadlines in the time during which the event loop runs. A process that is frozen for ten
 * minutes has had no chance to send a record or to read its acknowledgement, so that pause counts
 * as one second at most. The owner calls `tick` from a timer for as long as it has a deadline.
 * This is the rule of `Deadline`, for many records that cannot each afford a timer.
 */
export class RunningClock {
  readonly #clock: Clock;
  readonly #stepMsMax: Millis;
  #tickedAtMs: Millis;
  /** The time of the latest tick, which is cheaper to read than `nowMs`. */
  recentMs: Millis = 0;

  /** A pause uses up no more than a quarter of `timeoutMs`, unless that is less than two ticks. */
  constructor(clock: Clock, timeoutMs: Millis) {
    this.#clock = clock;
    this.#stepMsMax = Math.min(countedPauseMsMax, Math.max(timeoutMs / 4, 2 * senderTickMs));
    this.#tickedAtMs = clock.monotonicMs();
  }

  nowMs(): Millis {
    return this.recentMs + Math.min(this.#clock.monotonicMs() - this.#tickedAtMs, this.#stepMsMax);
  }

  tick(): void {
    const atMs = this.#clock.monotonicMs();
    this.recentMs += Math.min(atMs - this.#tickedAtMs, this.#stepMsMax);
    this.#tickedAtMs = atMs;
  }
}
