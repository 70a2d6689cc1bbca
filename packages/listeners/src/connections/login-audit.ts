import type { AuditEvent, AuditSink } from "@sordini/model";

/** Counts the failed logins on their way to the audit log, which may be switched off. */
export class LoginAudit implements AuditSink {
  readonly #audit: AuditSink;
  readonly #failures: Map<string, number>;

  /** The counts of `listeners` start at 0, because Prometheus sees no increase in a new series. */
  constructor(audit: AuditSink, listeners: readonly string[]) {
    this.#audit = audit;
    this.#failures = new Map(listeners.map((listener) => [listener, 0]));
  }

  /** The number of failed logins by listener. */
  get failures(): ReadonlyMap<string, number> {
    return this.#failures;
  }

  record(event: AuditEvent): void {
    const { type, result, listener } = event;
    if (type === "authentication" && result === "failure") {
      this.#failures.set(listener, (this.#failures.get(listener) ?? 0) + 1);
    }
    this.#audit.record(event);
  }
}
