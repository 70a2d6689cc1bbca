import { type Failure, failure, type Offset } from "@sordini/base";
import type { TransactionMarker, TransactionVersion } from "@sordini/model";

/** What a partition knows about the transactions of one producer id. */
export interface ProducerTransactionState {
  readonly epoch: number;
  /** The coordinator epoch of the producer's last marker, or -1. */
  readonly coordinatorEpoch: number;
  /** The first offset of its open transaction, or null if none is open. */
  readonly transactionStart: Offset | null;
}

/**
 * Returns null if a leader may append the marker. `state` is undefined for an unknown producer.
 * Fails with INVALID_PRODUCER_EPOCH if the marker belongs to an earlier epoch or transaction, and
 * with TRANSACTION_COORDINATOR_FENCED if a newer coordinator has written to the partition (I37).
 */
export function checkMarker(
  marker: TransactionMarker & { readonly version: TransactionVersion },
  state: ProducerTransactionState | undefined,
): Failure | null {
  if (state === undefined) return null;
  const { producerId, producerEpoch, coordinatorEpoch, version } = marker;
  if (producerEpoch < state.epoch) {
    return failure(
      "INVALID_PRODUCER_EPOCH",
      `The marker of producer ${producerId} has epoch ${producerEpoch}, but the partition has ` +
        `seen its newer epoch ${state.epoch}`,
    );
  }
  // A version 2 marker has the epoch after that of its transaction, so an open transaction with the
  // same epoch is the next one. If none is open, this is a retry and must succeed (KAFKA-19999).
  if (version === 2 && producerEpoch === state.epoch && state.transactionStart !== null) {
    return failure(
      "INVALID_PRODUCER_EPOCH",
      `The marker of producer ${producerId} ends the transaction before epoch ${producerEpoch}, ` +
        "but the next transaction has already begun",
    );
  }
  if (coordinatorEpoch < state.coordinatorEpoch) {
    return failure(
      "TRANSACTION_COORDINATOR_FENCED",
      `The marker of producer ${producerId} has coordinator epoch ${coordinatorEpoch}, but the ` +
        `partition has seen the newer epoch ${state.coordinatorEpoch}`,
    );
  }
  return null;
}
