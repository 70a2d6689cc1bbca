import type { BatchingOptions, RecordToSend, TransactionOptions } from "./producer.ts";
import type { Topic, TopicPartition } from "./topic.ts";

/** A rebalance callback. Hooks are awaited and never overlap. An exception ends the iteration. */
export type RebalanceHook = (partitions: readonly TopicPartition[]) => unknown;

/** The consumer options for groups. All of them require `group`. */
export interface GroupOptions {
  /**
   * The group id. Members of a group share the partitions of their topics and resume from the
   * group's committed offsets. A consumer is a member while it iterates or runs.
   */
  readonly group?: string | undefined;
  /**
   * Like Kafka's `group.protocol`. By default, the consumer uses "consumer" (KIP-848), and falls
   * back to "classic" if the cluster or the group does not support that, as on Kafka 3.
   */
  readonly groupProtocol?: "consumer" | "classic" | undefined;
  /**
   * Makes the consumer a static member (KIP-345). When it stops, its partitions stay reserved for
   * the next consumer with this id, for up to `group.consumer.session.timeout.ms`.
   */
  readonly instanceId?: string | undefined;
  /**
   * How the coordinator distributes partitions (KIP-848). "uniform" balances them and moves as few
   * as possible. "range" gives a member the same partition numbers of all topics with equal
   * partition counts. "copartitioned" does both, which suits consumers that keep state. Default:
   * "uniform".
   *
   * After a change of the coordinator, a "copartitioned" member without an `instanceId` must
   * reconnect within 25 s instead of 45 s, unless the session timeout is set on the brokers.
   *
   * On Kafka and in a classic group, "copartitioned" means "range". In a classic group, "uniform"
   * means cooperative-sticky, or else range or round robin if other members support only those.
   */
  readonly assignor?: "uniform" | "range" | "copartitioned";
  /**
   * Returns the partitions that this consumer would like to get, for example because their state is
   * already on its disk. When a partition must move or has no owner, the coordinator gives it to a
   * member that prefers it, if the balance allows. A preference never causes a rebalance. Requires
   * the "copartitioned" assignor.
   *
   * It is called for every heartbeat, so it must be fast and synchronous. Only the first 10,000
   * partitions count. An exception ends the iteration.
   * @internal
   */
  readonly preferredPartitions?: (() => Iterable<TopicPartition>) | undefined;
  /**
   * How often finished records are committed. They are also committed before a partition is
   * revoked. Set it to false to commit only with `commit`. Default: 1 s for `run` and `runBatches`,
   * whose records are finished when the handler returns.
   *
   * `subscribe` and `batches` require this option, unless `startAt` is set. A number says that
   * requesting a record or batch finishes the previous one, so the one at which a loop breaks or
   * throws is delivered again. Code that reads ahead, such as a buffer or a stream, needs false.
   */
  readonly autoCommitMs?: number | false;
  /**
   * The time limit for one record, batch or hook, like Kafka's `max.poll.interval.ms`. After that,
   * the consumer leaves its group, calls `onLost` and fails with `PROCESSING_TIMED_OUT`. Default: 5
   * minutes.
   */
  readonly maxProcessingMs?: number;
  /**
   * How long the group waits for this consumer while it is silent, for example because its event
   * loop is blocked. Requires `groupProtocol: "classic"`: with KIP-848, the group's
   * `consumer.session.timeout.ms` applies instead. Default: 45 s.
   */
  readonly sessionTimeoutMs?: number;
  /**
   * Returns the offset at which to start a newly assigned partition, for offsets that you store in
   * a database. It overrides the committed offset and `from`, unless it returns undefined.
   *
   * A call that throws or exceeds `maxProcessingMs` is reported to the logger and retried, without
   * delaying rebalances. Throw a `NonRetriableError` to end the consumer instead.
   */
  readonly startAt?: (
    partition: TopicPartition & { readonly topicId: string },
  ) => StoredOffset | undefined | Promise<StoredOffset | undefined>;
  /**
   * Called before the first record of newly assigned partitions. You can `seek` here. A loop
   * processes no records while this hook runs.
   */
  readonly onAssigned?: RebalanceHook;
  /**
   * Called after the last record of revoked partitions, before another member gets them. You can
   * `commit` here. A loop processes no records while this hook runs.
   */
  readonly onRevoked?: RebalanceHook;
  /**
   * Called when partitions were lost without a revocation, for example after a network failure or
   * an event-loop stall beyond the session timeout. Uncommitted records may be delivered again.
   * The consumer rejoins automatically.
   */
  readonly onLost?: RebalanceHook;
}

/** A group member's identity at its coordinator. */
export interface MemberIdentity {
  readonly id: string;
  /** The member epoch or the classic generation, which increases with each rebalance. */
  readonly epoch: number;
}

/** An explicit offset for `consumer.commit()`. */
export interface OffsetToCommit extends TopicPartition {
  /** The offset of the next record to read, which is the last processed offset plus one. */
  readonly offset: number;
  /** A string to store with the offset, limited by `offset.metadata.max.bytes`. */
  readonly metadata?: string;
}

/** A result of `consumer.committed()`. */
export interface ConsumerOffset extends TopicPartition {
  /** The committed offset, or null if there is none. */
  readonly offset: number | null;
  readonly metadata: string;
}

/** The second argument of a `Handler`. */
export interface HandlerContext {
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  /**
   * Aborted when the SDK learns that the partition or a job's lock is lost, or if a job times out.
   * A process that was frozen learns that late, so another member may have processed this record
   * and later ones even while the signal is not aborted.
   */
  readonly signal: AbortSignal;
}

/** Processes one record and may be async. Returning finishes the record, and throwing fails it. */
export type Handler<R> = (record: R, context: HandlerContext) => unknown;

/** Options for `consumer.run()`. */
export interface RunOptions {
  /** The maximum number of handlers that run at the same time. Default: 1. */
  readonly concurrency?: number;
  /**
   * Which records are processed sequentially: all records of a partition ("partition", the
   * default), or those with the same key in a partition ("key"). With "key", records without a key
   * are unordered. Either way, an offset is committed only when all earlier records are finished.
   * With "key", other keys pass a failing one, until `concurrency` keys of the partition have
   * failed, 128 wait for a retry, or waiting records fill four times `fetchBytes`.
   */
  readonly orderBy?: "partition" | "key";
  /**
   * How to retry a failed record. Default: no retries. A `NonRetriableError` or a
   * `SerializationError` is never retried. A record that waits for its retry delays no other
   * partition. Within its own partition, it still counts against `concurrency`.
   */
  readonly retry?: RetryOptions;
  /**
   * An existing topic for records that fail their last attempt. Without it, such a record makes
   * `run` reject. A record that fails during shutdown is left for the next member instead.
   *
   * Dead letters keep their key, value and headers. They gain headers with the prefix
   * `sordini.dead-letter.`: `topic`, `partition`, `offset`, `timestamp`, `group`, `attempts`,
   * `error`, `message` and `stack`, which includes the causes. A letter that is too large for its
   * topic loses its stack, and then holds only a reference to its record.
   */
  readonly deadLetter?: Topic;
  /**
   * Called with each handler error, before the record is retried or dead-lettered. Use it for
   * logging. It is awaited, and an exception from it ends `run`.
   */
  readonly onError?: (error: unknown, failed: FailedAttempt) => unknown;
  /** Aborting this signal stops `run` as `close` does, but makes it reject with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

/** Options for `consumer.runBatches()`. `onError` gets the offset of the batch's first record. */
export interface BatchRunOptions extends Omit<RunOptions, "orderBy" | "deadLetter"> {
  /**
   * The maximum number of records in a batch. Default: 500, or `minRecords` if that is more. A
   * batch also ends when it reaches the consumer's `fetchBytes` divided by `concurrency`.
   */
  readonly maxRecords?: number;
  /**
   * How many records a partition's batch waits for, for at most `maxDelayMs`. Default: 1.
   *
   * A batch is delivered earlier if the waiting batches together fill `fetchBytes`, after a change
   * of the partition's leader, and at the end with `stopAtEnd`. After a rebalance or `close`, the
   * partition's next owner gets the waiting records, which are not committed.
   */
  readonly minRecords?: number;
  /**
   * How long a batch's first record waits for `minRecords`. It does not count towards
   * `maxProcessingMs`. Default: 1 s.
   */
  readonly maxDelayMs?: number;
}

/**
 * The result of `startAt`: a batch's `nextOffset`, optionally with its `leaderEpoch`. With the
 * epoch, the consumer goes back if an unclean election has replaced records before the offset.
 */
export type StoredOffset = number | { readonly offset: number; readonly leaderEpoch: number };

/** The batch that `consumer.runBatches()` passes to its handler. */
export interface PartitionRecords<R> extends TopicPartition {
  /** At least one record, in order. Transactions and compaction leave gaps between offsets. */
  readonly records: readonly R[];
  /** The offset after the last record. Store it with the results, and return it from `startAt`. */
  readonly nextOffset: number;
  /** A recreated topic has a new id, and its offsets refer to other records. */
  readonly topicId: string;
  /** The epoch of the leader that wrote the records. A batch never spans two epochs. */
  readonly leaderEpoch: number;
}

/** The options of `consumer.run()` that process each record exactly once. */
export interface TransactionalRunOptions extends RunOptions, TransactionOptions {
  /**
   * How long each transaction collects records before it commits. Consumers of the output see it
   * that much later. Default: 100 ms. The consumer's `autoCommitMs` does not apply.
   */
  readonly commitIntervalMs?: number;
  /** Options for the producer of the output and the dead letters, such as `compression`. */
  readonly producer?: BatchingOptions;
}

/** A `Handler` whose output is committed together with the offset of its record. */
export type TransactionalHandler<R> = (record: R, context: TransactionalHandlerContext) => unknown;

/** The second argument of a `TransactionalHandler`. */
export interface TransactionalHandlerContext extends HandlerContext {
  readonly tx: HandlerTransaction;
}

/**
 * A handler's part of the transaction, which `run` commits. The records are held back until the
 * handler has returned, and are dropped if it throws, so there is nothing to await. The output of
 * each input partition is sent in the order of its input, even with `concurrency`.
 *
 * Both methods throw for an invalid record, and with `INVALID_TXN_STATE` after the handler has
 * returned.
 */
export interface HandlerTransaction {
  /** Adds a record to the transaction. */
  send<const T extends Topic>(topic: T, record: RecordToSend<T>): void;
  /** Adds several records to the transaction, or none if one of them is invalid. */
  sendMany<const T extends Topic>(topic: T, records: Iterable<RecordToSend<T>>): void;
}

/** The second argument of `onError`. */
export interface FailedAttempt extends TopicPartition {
  readonly offset: number;
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  /** True if the record will not be retried, unless `onError` pauses its consumer. */
  readonly isLast: boolean;
}

/** The second argument of `deadLetterOf`. */
export interface DeadLetterReason {
  /** The group whose member could not process the record. */
  readonly group: string;
  readonly error: unknown;
  /** How often the record was tried. Default: 1. */
  readonly attempts?: number;
}

/** The retry policy of `consumer.run()` and `queue.run()`, which has its own defaults. */
export interface RetryOptions {
  /** The total number of attempts, including the first. Use Infinity to retry until success. */
  readonly attempts: number;
  /**
   * The delay between attempts: either a fixed number, or `[initial, max]` for a delay that doubles
   * after each attempt. Jitter shortens each delay by up to 25%. Default: [2_000, 30_000], with
   * which five attempts outlast an outage of 20 seconds.
   */
  readonly backoffMs?: number | readonly [initial: number, max: number];
}
