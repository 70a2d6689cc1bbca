import { formatValue, invalid } from "./options.ts";
import type { Runtime } from "./runtime/runtime.ts";
import type { ClientLogger, LogMethod } from "./types/diagnostics.ts";
import type { OnWaiting } from "./types/waiting.ts";

const levels = ["debug", "info", "warn"] as const;

/** Wraps a logger so that it cannot throw. Throws INVALID_CONFIG if it lacks a method. */
export function guardedLogger(logger: ClientLogger): ClientLogger {
  const missing = levels.find((level) => typeof logger?.[level] !== "function");
  if (missing !== undefined) {
    throw invalid(
      `logger must have debug, info and warn methods, but ${formatValue(logger)} has no ${missing}`,
    );
  }
  const guarded = (level: keyof ClientLogger): LogMethod => {
    return (fields, message) => {
      try {
        // The method is looked up each time, because pino replaces it when its level changes.
        const returned: unknown = logger[level](fields, message);
        if (returned instanceof Promise) returned.catch(() => {});
      } catch {
        // Logging must not affect delivery, and there is nowhere else to report its failure.
      }
    };
  };
  return { debug: guarded("debug"), info: guarded("info"), warn: guarded("warn") };
}

/** Logs a warning on which the user must act. Without a logger, it goes to stderr. */
export function warnUser(
  { log, printWarning }: Pick<Runtime, "log" | "printWarning">,
  fields: Parameters<LogMethod>[0],
  message: string,
): void {
  if (log === undefined) printWarning?.(message);
  else log.warn(fields, message);
}

/** Returns a callback that logs each report of a blocked operation, and then calls `onWaiting`. */
export function withWaitsLogged(
  log: ClientLogger | undefined,
  onWaiting: OnWaiting | undefined,
): OnWaiting | undefined {
  if (log === undefined) return onWaiting;
  return (waiting) => {
    const { topic, partition, waitedMs, attempts, message: reason } = waiting;
    log.warn({ topic, partition, waitedMs, attempts, reason }, "An operation is blocked");
    onWaiting?.(waiting);
  };
}
