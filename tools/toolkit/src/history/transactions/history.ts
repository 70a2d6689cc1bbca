// What transactional producers did, and what `read_committed` consumers saw. These are plain JSON
// values, so simulated clusters and chaos tests use the same format.

export interface TransactionHistory {
  readonly transactions: readonly RecordedTransaction[];
  readonly reads: readonly CommittedRead[];
}

/**
 * What the producer knows. A transaction is aborted if its producer never requested a commit, or
 * received a definite refusal. It is unknown if a commit was requested and may have taken effect.
 */
export type TransactionOutcome = "committed" | "aborted" | "unknown";

export interface RecordedTransaction {
  /** Identifies the transaction in the description of a violation. */
  readonly name: string;
  readonly outcome: TransactionOutcome;
  /** When the commit was first requested, on the clock of `CommittedRead.atMs`. */
  readonly commitRequestedAtMs?: number;
  /** Every record that was sent, whether or not it was acknowledged. */
  readonly writes: readonly TransactionalWrite[];
}

export interface TransactionalWrite {
  /** The record's value, which is unique in the history. */
  readonly value: string;
  /** The name of the partition, such as `orders-0`. */
  readonly partition: string;
  /** The acknowledged offset, or null if there was no acknowledgement. */
  readonly offset: number | null;
  /** The record's key. Set it only in a compacted topic, where a later write may replace it. */
  readonly key?: string;
}

/** All records that a `read_committed` consumer received from a range of offsets. */
export interface CommittedRead {
  readonly reader: string;
  readonly partition: string;
  /** When the consumer had received the records. */
  readonly atMs?: number;
  readonly from: number;
  /**
   * The consumer's position afterwards, or "end" if it read to the end of the partition after every
   * transaction had ended. Only such a final read can show that the last writes were lost.
   */
  readonly to: number | "end";
  readonly records: readonly ReadRecord[];
}

export interface ReadRecord {
  readonly offset: number;
  readonly value: string;
}
