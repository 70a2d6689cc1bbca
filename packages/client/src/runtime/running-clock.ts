import type { Clock, Millis } from "@sordini/base";
import { countedPauseMsMax } from "../limits.ts";

/**
 * Measures deadlines in the time during which the event loop runs. A process that is frozen for ten
 * minutes has had no chance to send a record or to read its acknowledgement, so that pause counts
 * as one second at most. The owner calls `tick` from a timer for as long as it has a deadline.
 * A `Deadline` has a clock of its own, and all the records of a producer share one.
 */
export class RunningClock {
  readonly #clock: Clock;
  /** The most that the time between two ticks can count. */
  readonly stepMsMax: Millis;
  #tickedAtMs: Millis;
  /** The time of the latest tick, which is cheaper to read than `nowMs`. */
  recentMs: Millis = 0;

  /** A pause uses up no more than a quarter of `timeoutMs`, unless that is less than two ticks. */
  constructor(clock: Clock, { timeoutMs, tickMs = 0 }: { timeoutMs: Millis; tickMs?: Millis }) {
    this.#clock = clock;
    this.stepMsMax = Math.min(countedPauseMsMax, Math.max(Math.ceil(timeoutMs / 4), 2 * tickMs));
    this.#tickedAtMs = clock.monotonicMs();
  }

  nowMs(): Millis {
    return this.recentMs + Math.min(this.#clock.monotonicMs() - this.#tickedAtMs, this.stepMsMax);
  }

  /** `plannedMs` replaces the measured time, because Node's timers can fire a little early. */
  tick(plannedMs?: Millis): void {
    const atMs = this.#clock.monotonicMs();
    this.recentMs += Math.min(plannedMs ?? atMs - this.#tickedAtMs, this.stepMsMax);
    this.#tickedAtMs = atMs;
  }
}
