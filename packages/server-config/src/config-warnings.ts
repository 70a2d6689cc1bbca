import type { LogSink } from "@sordini/base";

/** Bounds a health report, however many unknown settings a file has. */
const reportedMax = 100;

/**
 * Collects what is unsafe or ineffective in a node's settings, for `sordini cluster health`. Anyone
 * who may describe the cluster can read a warning, so it has no secret.
 */
export class ConfigWarnings implements Pick<LogSink, "warn"> {
  readonly #log: LogSink;
  readonly #permanent: Set<string>;
  readonly #sources: (() => readonly string[])[] = [];

  /** `logged` has the warnings that were logged while the settings were read. */
  constructor(log: LogSink, logged: readonly string[] = []) {
    this.#log = log;
    this.#permanent = new Set(logged);
  }

  /** Logs a warning, and reports it with the fields `listener` and `reason` until a restart. */
  readonly warn: LogSink["warn"] = (message, fields) => {
    this.#log.warn(message, fields);
    const { listener, reason } = fields ?? {};
    const text = typeof listener === "string" ? `${message} (${listener})` : message;
    this.#permanent.add(typeof reason === "string" ? `${text}. ${reason}` : text);
  };

  /** Adds warnings that can end without a restart. The source logs them itself. */
  watch(source: () => readonly string[]): void {
    this.#sources.push(source);
  }

  /** Returns the warnings that apply now. */
  current(): string[] {
    const changing = this.#sources.flatMap((source) => source());
    return [...new Set([...changing, ...this.#permanent])].slice(0, reportedMax);
  }
}
