import type { ProducerIdentity } from "./producers.ts";
import type { Offset } from "@sordini/base";

/**
 * The protocol that a transactional producer speaks (KIP-890). In version 1 the producer adds each
 * partition itself and keeps its epoch across transactions. In version 2 the broker adds the
 * partition with the first write, and every transaction has an epoch of its own.
 */
export type TransactionVersion = 1 | 2;

/** Identifies a transactional producer in one epoch. */
export interface TransactionalIdentity extends ProducerIdentity {
  readonly transactionalId: string;
}

/** A producer's current transaction, as one of its requests names it. */
export interface TransactionRef extends TransactionalIdentity {
  readonly version: TransactionVersion;
}

/** The states of a transactional id, with Kafka's names. */
export const transactionStates = [
  "Empty",
  "Ongoing",
  "PrepareCommit",
  "PrepareAbort",
  "CompleteCommit",
  "CompleteAbort",
] as const satisfies readonly TransactionState[];

/**
 * The state of a transactional id's latest transaction. "Empty" means that none has begun, and
 * "Ongoing" that one is open. In the two "Prepare" states the outcome is decided, and the markers
 * are being written.
 */
export type TransactionState =
  "Empty" | "Ongoing" | "PrepareCommit" | "PrepareAbort" | "CompleteCommit" | "CompleteAbort";

/** How a transaction ends. */
export type TransactionResult = "commit" | "abort";

/** The content of the control batch that ends a producer's transaction in one partition. */
export interface TransactionMarker extends ProducerIdentity {
  readonly result: TransactionResult;
  /** The leader epoch of the coordinator's `__transaction_state` partition (I37). */
  readonly coordinatorEpoch: number;
}

/** The part of an aborted transaction that lies in one partition. */
export interface AbortedTransaction {
  readonly producerId: number;
  /** The offset of the transaction's first record. */
  readonly firstOffset: Offset;
  /** The offset of its abort marker. */
  readonly markerOffset: Offset;
}
