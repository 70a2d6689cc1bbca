import { type SordiniError, TransactionAbortedError } from "../errors.ts";
import { Trace, transactionChannel } from "../runtime/channels.ts";
import type { ClientLogger, TransactionEvent } from "../types/diagnostics.ts";

const logLines = {
  committed: { level: "debug", message: "A transaction was committed" },
  aborted: { level: "info", message: "A transaction was aborted" },
  unknown: { level: "warn", message: "The outcome of a transaction is unknown" },
} as const;

/**
 * Logs and traces one transaction. An empty one is not reported, because an idle exactly-once
 * consumer ends several of them every second.
 */
export class TransactionReporter {
  readonly #transactionalId: string;
  readonly #log: ClientLogger | undefined;
  readonly #isTraced: boolean;
  #state: "empty" | "open" | keyof typeof logLines = "empty";
  #trace: Trace<TransactionEvent> | null = null;

  constructor(transactionalId: string, log: ClientLogger | undefined, isTraced: boolean) {
    this.#transactionalId = transactionalId;
    this.#log = log;
    this.#isTraced = isTraced;
  }

  /** Call this before each write. */
  onWrite(): void {
    if (this.#state !== "empty") return;
    this.#state = "open";
    if (!this.#isTraced || !transactionChannel.hasSubscribers) return;
    this.#trace = new Trace(transactionChannel, { transactionalId: this.#transactionalId });
  }

  /** `error` is null for a commit. A retried commit may report again, with a better outcome. */
  onOutcome(error: SordiniError | null): void {
    const result = resultOf(error);
    if (this.#state === "empty" || this.#state === result) return;
    this.#state = result;
    const { level, message } = logLines[result];
    const reason = error === null ? {} : { reason: error.message };
    this.#log?.[level]({ transactionalId: this.#transactionalId, ...reason }, message);
    this.#trace?.end(error === null ? { result } : { result, error });
    this.#trace = null;
  }
}

function resultOf(error: SordiniError | null): keyof typeof logLines {
  if (error === null) return "committed";
  return error instanceof TransactionAbortedError ? "aborted" : "unknown";
}
