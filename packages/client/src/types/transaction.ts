import type { Consumer } from "./consumer.ts";
import type { OffsetToCommit } from "./group.ts";
import type {
  CloseOptions,
  OnDelivery,
  RecordToSend,
  RecordMetadata,
  SendOptions,
} from "./producer.ts";
import type { Topic } from "./topic.ts";

/**
 * Sends records in transactions, one transaction at a time. It has no `send` method, because every
 * record belongs to a transaction.
 *
 * @example
 * await using producer = client.producer({ transactionalId: "transfers-1" });
 * await using tx = await producer.transaction();
 * await tx.send("debits", { key: "ann", value: "10" });
 * await tx.send("credits", { key: "bob", value: "10" });
 * await tx.commit();
 */
export interface TransactionalProducer extends AsyncDisposable {
  readonly transactionalId: string;

  /**
   * Begins a transaction. The first call fences earlier producers with the same transactional id
   * and aborts their open transaction. Later calls normally need no request. If the outcome of the
   * previous commit is unknown, this first retries that commit until the coordinator responds.
   *
   * Rejects with `ProducerFencedError` if a newer producer has taken over the id, with
   * `INVALID_TXN_STATE` while another transaction is open, with `INVALID_TRANSACTION_TIMEOUT` if
   * the timeout exceeds the brokers' maximum, and with `TimeoutError` if the coordinator cannot be
   * reached within the client's `requestTimeoutMs`.
   */
  transaction(options?: { readonly signal?: AbortSignal | undefined }): Promise<Transaction>;

  /**
   * Aborts an open transaction, waits up to `timeoutMs` for a running commit, and closes. Rejects
   * only for an invalid option.
   */
  close(options?: CloseOptions): Promise<void>;

  /** The total size of the records that are not yet acknowledged. */
  readonly bufferedBytes: number;
}

/**
 * Records and consumer offsets that take effect together or not at all. Declare it with `await
 * using`, so that leaving the scope without a commit aborts it.
 *
 * One failed send fails the whole transaction: that send, all later ones and `commit` report a
 * `TransactionAbortedError` whose `cause` is the original error. You therefore need not await each
 * send. After `commit` or `abort` has been called, sends are refused with `INVALID_TXN_STATE`.
 */
export interface Transaction extends AsyncDisposable {
  /**
   * Like `Producer.send`, but `read_committed` consumers get the record only after the commit.
   * Rejects with `TransactionAbortedError`, or with `INVALID_TXN_STATE` after `commit`.
   */
  send<const T extends Topic>(
    topic: T,
    record: RecordToSend<T>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;

  /** Like `Producer.sendMany`, but rejects like `send`. */
  sendMany<const T extends Topic>(
    topic: T,
    records: Iterable<RecordToSend<T>>,
    options?: SendOptions,
  ): Promise<RecordMetadata[]>;

  /**
   * Like `Producer.enqueue`, but the callback is optional, because `commit` reports any failure. If
   * this returns false, the record was not buffered: call `await tx.ready(topic)` and try again.
   */
  enqueue<const T extends Topic>(
    topic: T,
    record: RecordToSend<T>,
    onDelivery?: OnDelivery,
  ): boolean;

  /** Resolves once `enqueue` can accept a record for `topic`. Rejects for an unknown topic. */
  ready(topic: Topic, options?: SendOptions): Promise<void>;

  /**
   * Commits a group's offsets if and only if the transaction commits. Prefer `consumer.run` with a
   * `transactionalId`, which also rewinds the consumer after an abort. Rejects like `send`.
   *
   * After an abort in a loop of your own, retry the same records, or call `consumer.seek` to repeat
   * or skip them. If the loop moves on instead, this call fails rather than commit past them.
   *
   * @param group The consumer that read the records, which must have `autoCommitMs: false`. The
   * transaction then fails if that consumer no longer owns a partition in `offsets` (KIP-447), or
   * has given it up and regained it since the transaction's first write. A group id can be passed
   * instead, without that protection.
   * @param offsets The next offset of every partition whose records the transaction has processed,
   * even if the consumer no longer owns it. A partition that is left out is not checked.
   */
  sendOffsets(group: Consumer | string, offsets: readonly OffsetToCommit[]): Promise<void>;

  /**
   * Waits for all sends and then commits. There are three outcomes:
   *
   * - It resolves: the transaction is committed.
   * - It rejects with `TransactionAbortedError`: nothing was committed, and nothing will be.
   * - It rejects with `TransactionOutcomeUnknownError`: the transaction may have been committed, so
   *   do not repeat its work. Call `commit` again to retry the same commit and learn the outcome.
   */
  commit(): Promise<void>;

  /**
   * Discards the buffered records and aborts. It resolves even if the coordinator is unreachable,
   * because the transaction can no longer commit. Once `commit` has been called, this rejects with
   * `INVALID_TXN_STATE` unless that commit ended as aborted.
   */
  abort(): Promise<void>;
}
