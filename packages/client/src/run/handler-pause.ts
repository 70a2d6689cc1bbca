import type { Millis, Timer } from "@sordini/base";
import { RetryAfter } from "../errors.ts";
import type { Runtime } from "../runtime/runtime.ts";

/** The time in which a consumer or a worker starts no handler, because one has asked for that. */
export class HandlerPause {
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  readonly #onEnded: () => void;
  #untilMs: Millis = -Infinity;
  #timer: Timer | null = null;

  constructor(runtime: Runtime, onEnded: () => void) {
    this.#runtime = runtime;
    this.#onEnded = onEnded;
  }

  get isActive(): boolean {
    return this.#timer !== null;
  }

  /** Begins or prolongs the pause if the error asks for one, and returns whether it does. */
  obey(error: unknown): boolean {
    if (!(error instanceof RetryAfter && error.pause)) return false;
    const untilMs = this.#runtime.clock.monotonicMs() + error.delayMs;
    if (untilMs > this.#untilMs) {
      this.#untilMs = untilMs;
      this.#timer ??= this.#runtime.timers.after(error.delayMs, this.#check);
    }
    return true;
  }

  /** Cancels the timer. A handler that ends later cannot set another. */
  close(): void {
    this.#untilMs = Infinity;
    this.#timer?.cancel();
  }

  readonly #check = (): void => {
    const { clock, timers } = this.#runtime;
    const leftMs = Math.ceil(this.#untilMs - clock.monotonicMs());
    this.#timer = leftMs > 0 ? timers.after(leftMs, this.#check) : null;
    if (this.#timer === null) this.#onEnded();
  };
}
