import type { Millis } from "@sordini/base";
import type { Runtime } from "./runtime/runtime.ts";
import { pause, retryDelayMs } from "./waiting.ts";

export interface BackoffContext {
  readonly runtime: Pick<Runtime, "clock" | "timers" | "rng">;
  readonly signal?: AbortSignal | undefined;
}

/** Counts the attempts of a retry loop, spaces them, and tracks the loop's deadline. */
export class Backoff {
  readonly #context: BackoffContext;
  readonly #deadlineMs: Millis;
  #attempt = 1;

  constructor(context: BackoffContext, timeoutMs: Millis = Infinity) {
    this.#context = context;
    this.#deadlineMs = context.runtime.clock.monotonicMs() + timeoutMs;
  }

  /** The number of the current attempt, counted from 1. */
  get attempt(): number {
    return this.#attempt;
  }

  get isExpired(): boolean {
    return this.#context.runtime.clock.monotonicMs() >= this.#deadlineMs;
  }

  /** Waits until the next attempt may start. Rejects with the reason of an aborted signal. */
  pause(options?: { readonly minMs: Millis }): Promise<void> {
    const { runtime, signal } = this.#context;
    return pause(runtime, retryDelayMs(runtime.rng, this.#attempt++, options), signal);
  }

  /** Returns to the shortest delay, after an attempt has succeeded. */
  reset(): void {
    this.#attempt = 1;
  }
}
