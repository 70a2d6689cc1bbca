import type { Offset } from "./types.ts";

/**
 * The protocol that a transactional producer speaks (KIP-890). In version 1 the producer adds each
 * partition itself and keeps its epoch across transactions. In version 2 the broker adds the
 * partition with the first write, and every transaction has an epoch of its own.
 */
export type TransactionVersion = 1 | 2;

/** How a transaction ends. */
export type TransactionResult = "commit" | "abort";

/** The content of the control batch that ends a producer's transaction in one partition. */
export interface TransactionMarker {
  readonly producerId: number;
  readonly producerEpoch: number;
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
