import type { Millis } from "@sordini/base";
import type { TransactionResult, TransactionState, TransactionVersion } from "@sordini/model";
import { PersistentMap } from "@sordini/metadata";
import { countPartitions, type PartitionSet } from "./partition-set.ts";

/**
 * The state that one partition of `__transaction_state` describes. It is immutable, and successive
 * images share every id that did not change.
 */
export interface TransactionImage {
  readonly ids: PersistentMap<string, TransactionMetadata>;
  /** The totals over all ids. They are derived from `ids`. */
  readonly usage: TransactionUsage;
}

export interface TransactionUsage {
  /** The transactions that have begun and are not complete. */
  readonly openTransactions: number;
  /** The estimated memory of the ids and their partitions. */
  readonly bytes: number;
}

/** What the log stores about one transactional id: its producer and its latest transaction. */
export interface TransactionMetadata {
  /** The identity that may write. After a decision, it is the identity for the next transaction. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The last producer id that exhausted its epochs or expired, or -1. */
  readonly previousProducerId: number;
  /** The last epoch that the producer had under `previousProducerId`. */
  readonly previousProducerEpoch: number;
  /**
   * Whether the producer of the previous epoch still owns the id and may not know the current epoch
   * yet, because a response was lost or its transaction timed out. It may then ask for that epoch
   * (KIP-360, KIP-588). This is false if the epoch was bumped in order to replace the producer.
   */
  readonly acceptsPreviousEpoch: boolean;
  readonly transactionTimeoutMs: Millis;
  /** Whether the producer keeps a session, whose loss aborts its open transaction. */
  readonly hasSession: boolean;
  readonly state: TransactionState;
  /** The protocol of the transaction. Once it is decided, 2 means that the epoch was bumped. */
  readonly version: TransactionVersion;
  /** Counts the id's transactions. In version 1 nothing else tells them apart. */
  readonly transactionNumber: number;
  /** The partitions of the transaction. It is empty once the transaction is complete. */
  readonly partitions: PartitionSet;
  /** The wall-clock time at which the latest transaction began, or -1 if none has. */
  readonly startedAtMs: Millis;
  /** The wall-clock time of the latest change. */
  readonly updatedAtMs: Millis;
}

export const emptyTransactionImage: TransactionImage = {
  ids: PersistentMap.empty(),
  usage: { openTransactions: 0, bytes: 0 },
};

/** Returns whether the transaction is decided and its markers are still being written. */
export function isPrepared({ state }: TransactionMetadata): boolean {
  return state === "PrepareCommit" || state === "PrepareAbort";
}

/** Returns the decision about the latest transaction, or null if there is none. */
export function resultOf({ state }: TransactionMetadata): TransactionResult | null {
  if (state === "PrepareCommit" || state === "CompleteCommit") return "commit";
  if (state === "PrepareAbort" || state === "CompleteAbort") return "abort";
  return null;
}

/**
 * The memory of an id without its text, as measured on the heap with 100,000 ids: its
 * timer, and its entry in the image, with an update that has yet to commit.
 */
const bytesPerId = 950;
const bytesPerTopic = 100;
const bytesPerPartition = 8;

/** Returns what one id adds to the usage of an image. */
export function usageOf(transactionalId: string, metadata: TransactionMetadata): TransactionUsage {
  const { state, partitions } = metadata;
  let bytes = bytesPerId + 2 * transactionalId.length;
  for (const { topic } of partitions) bytes += bytesPerTopic + topic.length;
  bytes += bytesPerPartition * countPartitions(partitions);
  return { openTransactions: state === "Ongoing" || isPrepared(metadata) ? 1 : 0, bytes };
}
