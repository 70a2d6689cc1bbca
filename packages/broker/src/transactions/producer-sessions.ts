import { type Failure, failure, type Millis, type Timer, type Timers } from "@sordini/base";
import type { TransactionImage } from "@sordini/coordinators/transactions";
import { producerGraceMs } from "../limits.ts";
import type { ProducerSession, ProducerSessionEvents } from "./api.ts";

export interface ProducerSessionsHost {
  readonly timers: Timers;
  /** Returns the latest image, including changes that have not committed yet. */
  readonly image: () => TransactionImage;
  /** Returns the grace period of a producer that has not connected to this coordinator yet. */
  readonly inheritedGraceMs: () => Millis;
  /** Aborts the id's open transaction. */
  readonly onAbandoned: (transactionalId: string) => void;
}

/**
 * Tracks the sessions of one shard's producers. An open transaction is abandoned if its producer
 * was initialized with `hasSession` and has no session. It is aborted once it has been abandoned
 * for the grace period, whether the session closed before or after the transaction began.
 */
export class ProducerSessions {
  readonly #host: ProducerSessionsHost;
  readonly #sessions = new Map<string, ProducerSessionEvents>();
  /** The grace periods of the abandoned transactions, by transactional id. */
  readonly #abandoned = new Map<string, Timer>();
  /** The ids whose producers have not connected since this broker became their coordinator. */
  readonly #inherited = new Set<string>();

  constructor(host: ProducerSessionsHost) {
    this.#host = host;
  }

  /**
   * A new coordinator has seen no connection close, and cannot tell a busy producer from a dead
   * one. Until a producer connects, it therefore has a much longer grace period.
   */
  takeOver(): void {
    for (const [transactionalId, { hasSession }] of this.#host.image().ids) {
      if (!hasSession) continue;
      this.#inherited.add(transactionalId);
      this.updateGracePeriod(transactionalId);
    }
  }

  /** Registers the session of the producer that owns the id, and ends its previous one. */
  open(transactionalId: string, events: ProducerSessionEvents): ProducerSession {
    this.#inherited.delete(transactionalId);
    const previous = this.#sessions.get(transactionalId);
    this.#sessions.set(transactionalId, events);
    this.updateGracePeriod(transactionalId);
    previous?.onEnded(replaced);
    return {
      graceMs: producerGraceMs,
      close: () => {
        if (this.#sessions.get(transactionalId) !== events) return;
        this.#sessions.delete(transactionalId);
        this.updateGracePeriod(transactionalId);
      },
    };
  }

  /**
   * Ends the session of a producer that has lost the id. Otherwise that session would keep the
   * transactions of the id's next producer open.
   */
  end(transactionalId: string, reason: Failure): void {
    const events = this.#sessions.get(transactionalId);
    if (events === undefined) return;
    this.#sessions.delete(transactionalId);
    this.updateGracePeriod(transactionalId);
    events.onEnded(reason);
  }

  /** Starts or cancels the id's grace period. Call it whenever the id's state may have changed. */
  updateGracePeriod(transactionalId: string): void {
    const { timers, image, inheritedGraceMs, onAbandoned } = this.#host;
    const metadata = image().ids.get(transactionalId);
    const needsSession = metadata?.state === "Ongoing" && metadata.hasSession;
    if (!needsSession || this.#sessions.has(transactionalId)) {
      this.#abandoned.get(transactionalId)?.cancel();
      this.#abandoned.delete(transactionalId);
      return;
    }
    if (this.#abandoned.has(transactionalId)) return;
    const graceMs = this.#inherited.has(transactionalId) ? inheritedGraceMs() : producerGraceMs;
    const timer = timers.after(graceMs, () => {
      this.#abandoned.delete(transactionalId);
      onAbandoned(transactionalId);
    });
    this.#abandoned.set(transactionalId, timer);
  }

  /** Ends every session without aborting any transaction. */
  stop(reason: Failure): void {
    const sessions = [...this.#sessions.values()];
    this.#sessions.clear();
    for (const timer of this.#abandoned.values()) timer.cancel();
    this.#abandoned.clear();
    for (const events of sessions) events.onEnded(reason);
  }
}

const replaced = failure("NETWORK_EXCEPTION", "The producer has opened another session");
