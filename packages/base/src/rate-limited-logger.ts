import type { LogLine, LogSink } from "./ports.ts";
import type { Millis } from "./types.ts";

export interface RateLimitedLoggerOptions {
  readonly log: LogSink;
  /** Returns the time on a monotonic clock. */
  readonly now: () => Millis;
  /** The minimum time between two warnings of the same kind. */
  readonly pauseMs: Millis;
}

/**
 * Logs warnings that any client can trigger, at a limited rate, so that a client cannot fill the
 * disk with them. Each line reports how many were suppressed since the previous one.
 */
export class RateLimitedLogger {
  readonly #options: RateLimitedLoggerOptions;
  readonly #kinds = new Map<string, { readonly loggedAt: Millis; suppressedCount: number }>();

  constructor(options: RateLimitedLoggerOptions) {
    this.#options = options;
  }

  /**
   * Logs a warning unless one of the same `kind` was logged recently. Kinds are never evicted, so
   * they must come from a small fixed set, such as method names, and never from client input.
   */
  report(kind: string, { logMessage, fields }: LogLine): void {
    const { log, now, pauseMs } = this.#options;
    const last = this.#kinds.get(kind);
    if (last !== undefined && now() - last.loggedAt < pauseMs) {
      last.suppressedCount += 1;
      return;
    }
    const suppressedCount = last?.suppressedCount ?? 0;
    this.#kinds.set(kind, { loggedAt: now(), suppressedCount: 0 });
    log.warn(logMessage, suppressedCount > 0 ? { ...fields, suppressedCount } : fields);
  }
}
