import type { Clock, Millis } from "@sordini/base";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";

export interface KeyTimersOptions {
  readonly clock: Clock;
  readonly wheel: DeadlineWheel;
  readonly onDue: (key: string) => void;
}

/** The timers of one shard, at most one for each key. All times are monotonic. */
export class KeyTimers {
  readonly #options: KeyTimersOptions;
  readonly #timers = new Map<string, KeyTimer>();

  constructor(options: KeyTimersOptions) {
    this.#options = options;
  }

  /**
   * Moves the key's timer to `atMs`, or cancels it if that is Infinity. A timer that is already due
   * stays, so that a steady stream of commands cannot postpone it forever.
   */
  set(key: string, atMs: Millis): void {
    this.#schedule(key, { atMs, notBeforeMs: this.#timers.get(key)?.notBeforeMs ?? 0 });
  }

  /**
   * Like `set`, but the timer does not fire within `delayMs`, even if it is moved again. This keeps
   * a timer whose command keeps failing from running in a tight loop.
   */
  setWithBackoff(key: string, { atMs, delayMs }: { atMs: Millis; delayMs: Millis }): void {
    const now = this.#options.clock.monotonicMs();
    const current = this.#timers.get(key)?.notBeforeMs ?? 0;
    this.#schedule(key, { atMs, notBeforeMs: current > now ? current : now + delayMs });
  }

  /** Cancels all timers. */
  clear(): void {
    for (const timer of this.#timers.values()) this.#options.wheel.remove(timer);
    this.#timers.clear();
  }

  #schedule(key: string, times: TimerTimes): void {
    const { clock, wheel } = this.#options;
    const now = clock.monotonicMs();
    const { notBeforeMs } = times;
    const atMs = Math.max(times.atMs, notBeforeMs);
    const before = this.#timers.get(key);
    if (before !== undefined) {
      if (before.atMs <= now) return;
      if (before.atMs === atMs && before.notBeforeMs === notBeforeMs) return;
      wheel.remove(before);
      this.#timers.delete(key);
    }
    if (atMs === Number.POSITIVE_INFINITY) return;
    const timer = new KeyTimer(key, { atMs, notBeforeMs }, this.#fire);
    this.#timers.set(key, timer);
    wheel.add(timer, Math.max(0, atMs - now));
  }

  /** All timers share this function, because a closure for each would double their memory. */
  readonly #fire = (key: string): void => {
    this.#timers.delete(key);
    this.#options.onDue(key);
  };
}

interface TimerTimes {
  readonly atMs: Millis;
  readonly notBeforeMs: Millis;
}

class KeyTimer extends Deadline {
  readonly atMs: Millis;
  readonly notBeforeMs: Millis;
  readonly #key: string;
  readonly #fire: (key: string) => void;

  constructor(key: string, { atMs, notBeforeMs }: TimerTimes, fire: (key: string) => void) {
    super();
    this.atMs = atMs;
    this.notBeforeMs = notBeforeMs;
    this.#key = key;
    this.#fire = fire;
  }

  override onDue(): void {
    this.#fire(this.#key);
  }
}
