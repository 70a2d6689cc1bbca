import { BoundedMap, type Failure, failure, quoted } from "@sordini/base";
import type { TransactionRef } from "@sordini/model";
import type { ProducerTransactionState } from "@sordini/replication";
import type { Caller } from "../admission/caller.ts";
import type { ProducerConnections } from "../coordinator/producer-connections.ts";
import { pendingEntriesMax } from "../limits.ts";

/**
 * Keeps a delayed copy of a version 1 TxnOffsetCommit out of the producer's next transaction, where
 * its old offsets would replace newer ones (I34). Such a copy arrives on a connection that the
 * producer has abandoned. So a request on a suspect connection must be repeated, which only a live
 * producer does (docs/design/transactions.md#delayed-requests).
 */
export class OffsetConnections {
  /** The connection of each producer's latest request, least recently used first. */
  readonly #latest = new BoundedMap<number, Caller["address"]>(pendingEntriesMax);
  readonly #producers: ProducerConnections;

  constructor(producers: ProducerConnections) {
    this.#producers = producers;
  }

  /** Returns null if the request is accepted, or the error that makes its producer repeat it. */
  check(
    transaction: TransactionRef,
    caller: Caller,
    state: ProducerTransactionState | undefined,
  ): Failure | null {
    const { transactionalId, producerId, producerEpoch, version } = transaction;
    if (version === 2) return null;
    const isSameConnection = this.#latest.get(producerId) === caller.address;
    this.#remember(producerId, caller.address);
    const isFirstOfEpoch = state?.epoch !== producerEpoch;
    if (isSameConnection || isFirstOfEpoch || !this.#producers.isSuspect(transaction, caller)) {
      this.#producers.onAccepted(transaction, caller);
      return null;
    }
    return failure(
      "COORDINATOR_LOAD_IN_PROGRESS",
      `The offsets of ${quoted(transactionalId)} arrived on another connection and may be a ` +
        "delayed copy; retry on the same connection to confirm them",
    );
  }

  /** A producer that is forgotten only has to repeat one request. */
  #remember(producerId: number, connection: Caller["address"]): void {
    this.#latest.delete(producerId);
    this.#latest.set(producerId, connection);
  }
}
