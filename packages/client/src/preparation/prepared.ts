import { type Millis, retry } from "@sordini/base";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { throwIfFatal } from "../retries/fatal-errors.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { Wait } from "../retries/wait-reporter.ts";
import { abortable, inSeconds, withinDeadline } from "../retries/waiting.ts";

/** Describes one caller's wait for a preparation. */
export interface PreparationWait {
  readonly runtime: Runtime;
  /** Receives the failed attempts, for the logger. */
  readonly wait: Wait;
  readonly signal: AbortSignal;
  /** Counted from the start of the wait or from the first attempt, whichever is later. */
  readonly timeoutMs: number;
  readonly sinceMs: Millis;
}

/**
 * The result of one step of a serde's preparation. Callers that need it at the same time share one
 * attempt. A failure is never kept, so the next caller tries again.
 */
export class Prepared<T extends object> {
  /** Null until an attempt has succeeded. It never changes afterwards. */
  value: T | null = null;
  readonly #prepare: () => Promise<T>;
  #attempt: Promise<T> | null = null;
  #firstAttemptMs: Millis | null = null;
  #lastError: SordiniError | null = null;

  constructor(prepare: () => Promise<T>) {
    this.#prepare = prepare;
  }

  /**
   * Resolves to the value, and retries failed attempts. Rejects with a fatal error, with the
   * signal's reason, or with a TimeoutError.
   */
  async get({ runtime, wait, signal, timeoutMs, sinceMs }: PreparationWait): Promise<T> {
    const { clock, timers, rng } = runtime;
    this.#firstAttemptMs ??= clock.monotonicMs();
    const deadlineMs = Math.max(sinceMs, this.#firstAttemptMs) + timeoutMs;
    const onError = (error: unknown): void => {
      if (signal.aborted) throw error;
      throwIfFatal(runtime, error);
      this.#lastError = error;
      wait.failed(error);
      runtime.log?.debug({ err: error }, "Retrying a request for a schema");
    };
    await retry({ timers, rng, signal, onError }, async () => {
      if (this.value !== null) return;
      signal.throwIfAborted();
      const leftMs = deadlineMs - clock.monotonicMs();
      if (leftMs <= 0) return;
      this.#attempt ??= this.#try().finally(() => (this.#attempt = null));
      await withinDeadline(runtime, abortable(this.#attempt, signal), leftMs);
    });
    if (this.value === null) throw this.#timedOut(timeoutMs);
    return this.value;
  }

  async #try(): Promise<T> {
    this.value = await this.#prepare();
    return this.value;
  }

  #timedOut(timeoutMs: number): TimeoutError {
    const cause = this.#lastError ?? undefined;
    const reason = cause?.message ?? "no response";
    const time = inSeconds(timeoutMs);
    const message = `The schema registry was not available within ${time}: ${reason}`;
    return new TimeoutError(message, { cause });
  }
}
