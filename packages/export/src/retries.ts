import { backoffMs } from "@sordini/base";
import { isFatal } from "@sordini/client";
import { ExportError } from "./destination.ts";

const delays = { minMs: 100, maxMs: 10_000 };

interface RetryOptions {
  /** How long an action may keep failing. */
  readonly retryMs: number;
  readonly signal: AbortSignal;
  readonly warn: (message: string) => void;
}

/** The consecutive failures of one repeated action. Other actions run while it backs off. */
export class Retries {
  readonly #options: RetryOptions;
  #failures: { count: number; readonly sinceMs: number; retryAtMs: number } | null = null;

  constructor(options: RetryOptions) {
    this.#options = options;
  }

  /** The time until the next attempt may start. */
  get waitMs(): number {
    return Math.max(0, (this.#failures?.retryAtMs ?? 0) - performance.now());
  }

  /** Returns null after a warning if the action should be tried again. Throws any other error. */
  async attempt<T>(action: () => Promise<T>): Promise<T | null> {
    const { retryMs, signal, warn } = this.#options;
    try {
      const result = await action();
      this.#failures = null;
      return result;
    } catch (error) {
      signal.throwIfAborted();
      const nowMs = performance.now();
      const failures = (this.#failures ??= { count: 0, sinceMs: nowMs, retryAtMs: nowMs });
      const isTransient = error instanceof ExportError ? error.isTransient : !isFatal(error);
      if (!isTransient || nowMs - failures.sinceMs >= retryMs) throw error;
      failures.retryAtMs = nowMs + backoffMs(++failures.count, delays);
      warn(`${(error as Error).message.replace(/[^.?]$/, "$&.")} Retrying.`);
      return null;
    }
  }
}
