import {
  type ErrorCode,
  isUnknownTopic,
  ProducerFencedError,
  SordiniError,
  TransactionAbortedError,
} from "../errors.ts";
import { isFatal } from "../retries/fatal-errors.ts";

// Classifies the errors that a transactional producer can get, and explains them to the user.

/** Whether the coordinator has responded that it did not, and will not, act on the request. */
export function isRefusal(error: SordiniError): boolean {
  if (error.code.startsWith("CLIENT_")) return false;
  return isFatal(error) || isStaleEpoch(error) || transactionScopedErrors.has(error.code);
}

/** Whether a request that was not refused may have been, or may still be, carried out. */
export function mayHaveTakenEffect({ code }: SordiniError): boolean {
  return code !== "CONCURRENT_TRANSACTIONS";
}

/**
 * Whether the producer's epoch has ended. Brokers return the same errors when the coordinator has
 * aborted the transaction and when a newer producer has taken over.
 */
export function isStaleEpoch({ code }: SordiniError): boolean {
  return (
    code === "PRODUCER_FENCED" ||
    code === "INVALID_PRODUCER_EPOCH" ||
    code === "INVALID_PRODUCER_ID_MAPPING"
  );
}

/** Returns the error with which a fenced producer fails permanently. */
export function fencedError(transactionalId: string, cause?: SordiniError): ProducerFencedError {
  const message =
    `The producer has been fenced: a newer producer, or an operator, has taken over ` +
    `transactional id "${transactionalId}". Close it, and give each running instance its own id.`;
  return new ProducerFencedError(message, { cause });
}

/** Returns the error for a transaction that cannot commit because of `cause`. */
export function abortedError(cause: unknown): TransactionAbortedError {
  if (!(cause instanceof SordiniError)) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const message = `The transaction was aborted: ${reason}`;
    return new TransactionAbortedError(message, { cause, retriable: false });
  }
  const { topic, partition } = cause;
  const details = { cause, topic, partition, retriable: isTransient(cause) };
  if (isStaleEpoch(cause) && !(cause instanceof ProducerFencedError)) {
    const message =
      "The transaction was aborted by its coordinator: it exceeded transactionTimeoutMs, the " +
      "producer lost its connection, or a newer producer has taken over the transactional id";
    return new TransactionAbortedError(message, details);
  }
  return new TransactionAbortedError(`The transaction was aborted: ${cause.message}`, details);
}

/** Throws if the consumer no longer holds all of the ownerships that a transaction depends on. */
export function throwIfReleased(ownerships: Iterable<{ readonly isReleased: boolean }>): void {
  if ([...ownerships].some(({ isReleased }) => isReleased)) throw partitionsLost();
}

/** Returns the error for a transaction whose input will be, or has been, processed again. */
export function partitionsLost(): SordiniError {
  const message = "The consumer has lost partitions whose records the transaction has processed";
  return new SordiniError("FENCED_MEMBER_EPOCH", message);
}

/** Whether a later transaction with the same content may succeed despite this error. */
export function isTransient(error: SordiniError): boolean {
  if (error instanceof ProducerFencedError || isUnknownTopic(error)) return false;
  return !isFatal(error) || isStaleEpoch(error) || transactionScopedErrors.has(error.code);
}

/** The error for a call that the state of the transaction does not allow. */
export function invalidState(message: string): SordiniError {
  return new SordiniError("INVALID_TXN_STATE", message);
}

/** These errors concern the state of one transaction, or the group membership behind it. */
const transactionScopedErrors: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  "INVALID_TXN_STATE",
  "TRANSACTION_ABORTABLE",
  "TRANSACTIONAL_ID_NOT_FOUND",
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "UNKNOWN_PRODUCER_ID",
  "UNKNOWN_MEMBER_ID",
  "ILLEGAL_GENERATION",
  "REBALANCE_IN_PROGRESS",
  "FENCED_MEMBER_EPOCH",
  "STALE_MEMBER_EPOCH",
  "FENCED_INSTANCE_ID",
  "GROUP_ID_NOT_FOUND",
]);
