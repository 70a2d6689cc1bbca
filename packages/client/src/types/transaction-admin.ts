import type { TransactionState } from "@sordini/model";
import type { TopicPartition } from "./topic.ts";

export type { TransactionState } from "@sordini/model";

// The types for the transaction methods of `Admin`.

/** A filter for `listTransactions`. A missing or empty list matches everything. */
export interface TransactionFilter {
  readonly states?: readonly TransactionState[] | undefined;
}

/** A result of `listTransactions` and `describeTransaction`. */
export interface TransactionDescription {
  readonly transactionalId: string;
  readonly state: TransactionState;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The coordinator aborts a transaction that stays open for longer than this. */
  readonly transactionTimeoutMs: number;
  /** When the latest transaction began, in milliseconds since 1970. Null if none has. */
  readonly startedAtMs: number | null;
  /**
   * The partitions to which the transaction has written, in sorted order. Offsets appear as a
   * partition of `__consumer_offsets`. The list is empty once the transaction is complete.
   */
  readonly partitions: readonly TopicPartition[];
}
