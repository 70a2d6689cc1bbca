import type { Clock, Millis } from "@sordini/base";
import { closeTimeoutMsDefault } from "../limits.ts";

/** The request that a worker stop, with the deadline for its running jobs and its first error. */
export class Shutdown {
  readonly #controller = new AbortController();
  /** Aborted once the worker must take no more jobs. */
  readonly signal: AbortSignal = this.#controller.signal;
  readonly #clock: Clock;
  #deadlineMs = Infinity;
  #failure: { readonly error: unknown } | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isOverdue(): boolean {
    return this.#clock.monotonicMs() >= this.#deadlineMs;
  }

  /** Tells the worker to stop within `timeoutMs`. A later call can only shorten the deadline. */
  request(timeoutMs: Millis = closeTimeoutMsDefault): void {
    this.#deadlineMs = Math.min(this.#deadlineMs, this.#clock.monotonicMs() + timeoutMs);
    this.#controller.abort();
  }

  fail(error: unknown): void {
    this.#failure ??= { error };
    if (!this.signal.aborted) this.request();
  }

  throwIfFailed(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }
}
