import { type Failure, failure, quoted, type TransactionRef } from "@sordini/base";
import type { ProducerTransactionState } from "@sordini/replication";
import type { CallerId } from "../admission/caller.ts";
import { pendingEntriesMax } from "../limits.ts";

/**
 * Keeps a delayed copy of a version 1 TxnOffsetCommit out of the producer's next transaction, where
 * its old offsets would replace newer ones (I34). Such a copy arrives on a connection that the
 * producer has abandoned. So when a producer's connection changes, it must repeat its request,
 * which only a live producer does (docs/adr/0037).
 */
export class OffsetConnections {
  /** The connection of each producer's latest request, least recently used first. */
  readonly #latest = new Map<number, CallerId>();

  /** Returns null if the request cannot have been overtaken by another of its producer. */
  check(
    { transactionalId, producerId, producerEpoch, version }: TransactionRef,
    connection: CallerId,
    state: ProducerTransactionState | undefined,
  ): Failure | null {
    if (version === 2) return null;
    const isSameConnection = this.#latest.get(producerId) === connection;
    this.#remember(producerId, connection);
    const isFirstOfEpoch = state?.epoch !== producerEpoch;
    if (isSameConnection || isFirstOfEpoch) return null;
    return failure(
      "COORDINATOR_LOAD_IN_PROGRESS",
      `The offsets of ${quoted(transactionalId)} arrived on a new connection and may be a ` +
        "delayed copy; retry on the same connection to confirm them",
    );
  }

  /** A producer that is forgotten only has to repeat one request. */
  #remember(producerId: number, connection: CallerId): void {
    this.#latest.delete(producerId);
    this.#latest.set(producerId, connection);
    if (this.#latest.size <= pendingEntriesMax) return;
    const [oldest] = this.#latest.keys();
    this.#latest.delete(oldest as number);
  }
}
