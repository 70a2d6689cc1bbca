import { type Failure, failure, isRetriable, quoted } from "@sordini/base";
import type { BatchHeader, LocatedBatch } from "@sordini/records";
import type { ProduceTransaction } from "../api.ts";
import type { ProducerView } from "../replicas/producer-state-manager.ts";
import type { Verification } from "../replicas/verifications.ts";

// The rules that keep every transactional record inside a transaction that its coordinator knows,
// and every other record outside (KIP-890).

/** Checks that the batches are transactional if and only if their request is (B56). */
export function checkTransactionalFlags(
  batches: readonly LocatedBatch[],
  transaction: ProduceTransaction | undefined,
): Failure | null {
  const isTransactional = transaction !== undefined;
  if (batches.every(({ header }) => header.isTransactional === isTransactional)) return null;
  if (transaction === undefined) {
    return failure(
      "INVALID_RECORD",
      "A transactional batch needs a request with a transactional id",
    );
  }
  return failure(
    "INVALID_RECORD",
    `The request has the transactional id ${quoted(transaction.transactionalId)}, so all of its ` +
      "batches must be transactional",
  );
}

/** Returns true if the batch's producer has an open transaction in the batch's epoch. */
export function continuesTransaction(batch: BatchHeader, producers: ProducerView): boolean {
  const state = producers.transactionStateOf(batch.producerId);
  return state?.epoch === batch.producerEpoch && state.transactionStart !== null;
}

/**
 * Returns the error for a batch whose verification has failed, or null. A temporary failure becomes
 * NOT_ENOUGH_REPLICAS, as in Kafka, because older clients do not retry a coordinator's errors on
 * Produce.
 */
export function verificationFailure(verification: Verification | null): Failure | null {
  const outcome = verification?.outcome;
  if (typeof outcome !== "object") return null;
  if (!isRetriable(outcome.error)) return outcome;
  return failure(
    "NOT_ENOUGH_REPLICAS",
    `Cannot verify the transaction with its coordinator, so nothing was stored: ${outcome.message}`,
  );
}

/** What a leader knows about a batch's transaction at the moment of the append. */
export interface AppendContext {
  readonly producers: ProducerView;
  readonly transaction: ProduceTransaction | undefined;
  /** Null if the batch needed no verification when it arrived. */
  readonly verification: Verification | null;
}

/** Returns null if an idempotent batch with the right sequence fits its producer's transaction. */
export function checkTransaction(
  batch: BatchHeader,
  { producers, transaction, verification }: AppendContext,
): Failure | null {
  const isOpen = producers.hasOpenTransaction(batch.producerId);
  if (transaction === undefined) return isOpen ? plainBatchInTransaction(batch) : null;
  if (verification?.outcome === "ended") return transactionEnded(batch);
  if (isOpen) return continuesTransaction(batch, producers) ? null : earlierStillOpen(batch);
  // Without a verification, the transaction was open when the batch arrived.
  if (verification?.outcome !== "verified") return transactionEnded(batch);
  // The producer state enforces this for the producers that it knows.
  const mustStartAtZero = transaction.version === 2 && !producers.has(batch.producerId);
  return mustStartAtZero && batch.baseSequence !== 0 ? notFirstSequence(batch) : null;
}

function plainBatchInTransaction({ producerId }: BatchHeader): Failure {
  return failure(
    "INVALID_TXN_STATE",
    `Producer ${producerId} has an open transaction in this partition, so its batches must be ` +
      "transactional until it commits or aborts",
  );
}

function transactionEnded({ producerId, producerEpoch }: BatchHeader): Failure {
  return failure(
    "TRANSACTION_ABORTABLE",
    `The transaction of producer ${producerId} with epoch ${producerEpoch} ended before this ` +
      "batch could be appended. Nothing was stored.",
  );
}

/**
 * A coordinator begins a transaction only after the previous one has all its markers, so this means
 * that an unclean election or a repair has lost a marker. The new transaction must not adopt the
 * old records. Its abort marker ends them.
 */
function earlierStillOpen({ producerId, producerEpoch }: BatchHeader): Failure {
  return failure(
    "TRANSACTION_ABORTABLE",
    `Producer ${producerId} cannot write with epoch ${producerEpoch}, because a transaction of ` +
      "an earlier epoch is still open in this partition. Abort the transaction and try again.",
  );
}

function notFirstSequence({ producerId, producerEpoch, baseSequence }: BatchHeader): Failure {
  return failure(
    "OUT_OF_ORDER_SEQUENCE_NUMBER",
    `The transaction of producer ${producerId} with epoch ${producerEpoch} must start at ` +
      `sequence 0 in each partition, but it starts at ${baseSequence}`,
  );
}
