import { type Millis, timeSliceMs } from "@sordini/base";
import type { Runtime } from "./runtime.ts";

/**
 * After a tick of this length, the work pauses for one slice. An overdue request needs several
 * ticks to get from its timer to the socket, and must not wait for another long handler in each.
 */
const longTickMs = 100;

/**
 * Limits the work of one event-loop tick. Delivering buffered records involves no I/O, so it could
 * starve heartbeats, commits and fetches. Use it as `while (!slice.hasTime()) await slice.ended`.
 */
export class TimeSlice {
  /** Resolves when the event loop has run, and another slice may begin. */
  ended: Promise<void> = Promise.resolve();
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  /** Whether `hasTime` has returned false in this slice. */
  isUsedUp = false;
  #endMs: Millis | null = null;

  constructor(runtime: Pick<Runtime, "clock" | "timers">) {
    this.#runtime = runtime;
  }

  /** Returns true if more work may start. The first call in a tick begins the slice. */
  hasTime(nowMs = this.#runtime.clock.monotonicMs()): boolean {
    if (this.#endMs === null) this.#begin(nowMs);
    else if (nowMs >= this.#endMs) this.isUsedUp = true;
    return !this.isUsedUp;
  }

  #begin(nowMs: Millis): void {
    const { clock, timers } = this.#runtime;
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => {
      this.#endMs = null;
      this.isUsedUp = false;
      resolve();
    };
    timers.soon(() => {
      if (clock.monotonicMs() - nowMs < longTickMs) end();
      else timers.after(timeSliceMs, () => timers.soon(end));
    });
    this.#endMs = nowMs + timeSliceMs;
    this.ended = promise;
  }
}
