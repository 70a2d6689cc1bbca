import type { Failure, Millis } from "@sordini/base";
import type {
  ProducerIdentity,
  TransactionalIdentity,
  TransactionResult,
  TransactionState,
  TransactionVersion,
} from "@sordini/model";
import type { TopicPartition } from "@sordini/metadata";
import { isPrepared, resultOf, type TransactionImage, type TransactionMetadata } from "./image.ts";
import { listPartitions } from "./partition-set.ts";
import { checkTransactionalId, markerIdentityOf } from "./producers.ts";
import { idNotFound } from "./replies.ts";

/** The state of one id, as DescribeTransactions and ListTransactions report it. */
export interface TransactionDescription extends TransactionalIdentity {
  readonly state: TransactionState;
  readonly transactionTimeoutMs: Millis;
  /** The wall-clock time at which the latest transaction began, or -1 if none has. */
  readonly startedAtMs: Millis;
  /** The partitions of the transaction. It is empty once the transaction is complete. */
  readonly partitions: readonly TopicPartition[];
}

/** The markers that a decided transaction needs before it is complete. */
export interface PendingMarkers extends ProducerIdentity {
  readonly result: TransactionResult;
  readonly version: TransactionVersion;
  readonly partitions: readonly TopicPartition[];
  /** Identifies the transaction in `CompleteTransaction`. */
  readonly transactionNumber: number;
}

/** Describes one id, or fails with TRANSACTIONAL_ID_NOT_FOUND. */
export function describeTransaction(
  { ids }: TransactionImage,
  transactionalId: string,
): TransactionDescription | Failure {
  const metadata = ids.get(transactionalId);
  if (metadata !== undefined) return describe(transactionalId, metadata);
  return checkTransactionalId(transactionalId) ?? idNotFound(transactionalId);
}

/** Describes all ids of the image, in no particular order. */
export function listTransactions({ ids }: TransactionImage): readonly TransactionDescription[] {
  return Array.from(ids, ([transactionalId, metadata]) => describe(transactionalId, metadata));
}

/**
 * Returns the markers that the id's transaction is waiting for, or null if there are none. They may
 * be written only once the image has committed (I32).
 */
export function pendingMarkersOf(
  { ids }: TransactionImage,
  transactionalId: string,
): PendingMarkers | null {
  const metadata = ids.get(transactionalId);
  if (metadata === undefined) return null;
  const result = resultOf(metadata);
  if (result === null || !isPrepared(metadata)) return null;
  const { version, transactionNumber } = metadata;
  const partitions = listPartitions(metadata.partitions);
  return { ...markerIdentityOf(metadata), result, version, partitions, transactionNumber };
}

function describe(transactionalId: string, metadata: TransactionMetadata): TransactionDescription {
  const { state, transactionTimeoutMs, startedAtMs } = metadata;
  return {
    transactionalId,
    ...markerIdentityOf(metadata),
    state,
    transactionTimeoutMs,
    startedAtMs,
    partitions: listPartitions(metadata.partitions),
  };
}
