import type {
  BatchRunOptions,
  ConsumerOffset,
  GroupOptions,
  Handler,
  MemberIdentity,
  OffsetToCommit,
  PartitionRecords,
  RunOptions,
  TransactionalHandler,
  TransactionalRunOptions,
} from "./group.ts";
import type { CloseOptions } from "./producer.ts";
import type { ReceivedKey, ReceivedValue, Topic, TopicPartition } from "./topic.ts";
import type { Probe } from "./probe.ts";

/**
 * Where to start reading. A number is an offset. A time selects the first record at or after it.
 */
export type StartPosition =
  "earliest" | "latest" | number | Date | { readonly timestampMs: number };

/** What to read: all partitions of a topic, or a single partition. */
export type Source = Topic | PartitionSource;

/** A single partition to read. Only a consumer without a group can use this. */
export interface PartitionSource<T extends Topic = Topic> {
  readonly topic: T;
  readonly partition: number;
  /** Where to start in this partition. Default: the consumer's `from`. */
  readonly from?: StartPosition;
  /**
   * The leader epoch of the record before the offset `from`. If that record has been truncated, the
   * consumer logs a warning and moves below `from` (KIP-320). Default: -1, for unknown.
   */
  readonly leaderEpoch?: number;
}

/**
 * One source or an array of them. A group member can also use a RegExp, which matches existing and
 * future topics but never internal ones. The coordinator evaluates it with RE2, so lookaround and
 * backreferences are not supported.
 */
export type Sources<S extends Source | RegExp> = S | readonly S[];

type TopicOf<S> = S extends RegExp ? string : S extends PartitionSource<infer T> ? T : S;
type NameOf<T extends Topic> = T extends { readonly name: infer Name extends string } ? Name : T;

/** The record type of these sources. For several topics it is a union, narrowed by `topic`. */
export type RecordsOf<S extends Source | RegExp> =
  TopicOf<S> extends infer T
    ? T extends Topic
      ? ConsumedRecord<ReceivedKey<T>, ReceivedValue<T>, NameOf<T> & string>
      : never
    : never;

/**
 * A consumed record. Reading a key, value or header that cannot be decoded throws. `string` and
 * `json()` decode every record, and other serdes only on first access. Byte arrays are views that
 * keep their whole batch in memory, so copy any that you keep for long.
 */
export interface ConsumedRecord<Key = Uint8Array, Value = Uint8Array, Name extends string = string>
  extends TopicPartition {
  readonly topic: Name;
  /** A plain number. Its type lets the compiler notice that a spread has replaced it. */
  readonly partition: number & { readonly "~consumed"?: true };
  /** Exists only in the types. The compiler prints it if it refuses `{ ...record, partition }`. */
  readonly "~copy"?: "To choose a partition, send { key, value, partition } instead of a spread";
  readonly offset: number;
  /** The record's timestamp, in milliseconds since 1970. */
  readonly timestampMs: number;
  /** The key, or null. Reading it throws `SerializationError` if it cannot be deserialized. */
  readonly key: Key | null;
  /** The value, or null for a tombstone. Reading it can throw `SerializationError`, like `key`. */
  readonly value: Value | null;
  readonly headers: RecordHeaders;
  /**
   * The stored bytes of the key, even if the topic's serde rejects them. `{ ...record }` does not
   * copy this property.
   */
  readonly rawKey: Uint8Array | null;
  /** The stored bytes of the value, like `rawKey`. */
  readonly rawValue: Uint8Array | null;
}

/** A record's headers, in the order in which they were sent. A name may occur more than once. */
export interface RecordHeaders extends Iterable<readonly [name: string, value: Uint8Array | null]> {
  /**
   * Returns the last value for `name` as a string. Returns null if that value is null, and
   * undefined if there is no such header. Throws `SerializationError` if the value is not UTF-8.
   */
  get(name: string): string | null | undefined;
  /** Returns all values for `name` as bytes. */
  getAll(name: string): (Uint8Array | null)[];
  /** Returns whether a header with this name exists. */
  has(name: string): boolean;
  /** The number of headers. */
  readonly size: number;
}

/** A record batch as the producer wrote it. You can iterate over its records more than once. */
export interface ConsumedBatch<R = ConsumedRecord> extends TopicPartition, Iterable<R> {
  /** The offset of the first record that the batch yields. */
  readonly firstOffset: number;
  /** The offset after this batch. Store it to resume from here. */
  readonly nextOffset: number;
  /** The epoch of the leader that wrote the batch. See `PartitionSource.leaderEpoch`. */
  readonly leaderEpoch: number;
  /** The high watermark when the batch was fetched. */
  readonly highWatermark: number;
  /** The offset below which every transaction had ended when the batch was fetched. */
  readonly lastStableOffset: number;
  /** Whether the producer or the leader chose the timestamps. See `message.timestamp.type`. */
  readonly timestampType: "createTime" | "logAppendTime";
  /**
   * The id of the producer if it wrote the batch in a transaction, and otherwise null.
   * @internal
   */
  readonly transactionalProducerId: number | null;
  /** The stored size of the batch, after compression. */
  readonly sizeBytes: number;
  /**
   * The size of the records after decompression, which is what the batch holds in memory.
   * @internal
   */
  readonly uncompressedBytes: number;
}

/** Which records of transactions a consumer reads. See `ConsumerOptions`. */
export type Isolation = "read_committed" | "read_uncommitted";

/** Where to continue if an offset is outside the log. "error" ends the iteration. */
export type OutOfRangePolicy = "earliest" | "latest" | "error";

/** Where a consumer is in one partition. */
export interface PartitionPosition extends TopicPartition {
  /** The offset of the next record to yield. */
  readonly position: number;
}

/** Options for `client.consumer()`. */
export interface ConsumerOptions extends GroupOptions {
  /**
   * Where to start reading. Default: "earliest" with a `group` or `stopAtEnd`, and otherwise
   * "latest". In a group, this applies only to partitions without a committed offset. With
   * "latest", a partition is read from its beginning if it was added while the member ran, or if
   * the SDK's earlier commits show that the group began without it.
   */
  readonly from?: StartPosition;
  /**
   * With "read_committed" (the default), the consumer skips aborted records, and a partition ends
   * at its last stable offset, where the oldest open transaction begins. That end also applies to
   * "latest", `stopAtEnd` and `lag`. With "read_uncommitted", the consumer reads every record.
   */
  readonly isolation?: Isolation;
  /** Stops at the end offsets that the partitions had when reading started. Default: false. */
  readonly stopAtEnd?: boolean;
  /**
   * What to do if the offset is outside the log. Default: "error" without a group. In a group the
   * default is "earliest", because an error would fail every member in turn. Pass a function to
   * decide for each partition. Every move is logged as a warning, or else printed on stderr.
   *
   * It does not apply if an unclean election has truncated records that the consumer has read. The
   * consumer then warns and continues at the first offset that was replaced (KIP-320).
   * It does apply if that offset is unknown, which can happen after a commit with `metadata` and
   * with `startAt`. "latest" then continues at the first offset that is known to be replaced.
   */
  readonly outOfRange?: OutOfRangePolicy | ((missing: PartitionPosition) => OutOfRangePolicy);
  /**
   * The maximum bytes of fetched but unread batches. `run` holds up to twice as much again after
   * decompression, besides the decoded values of unfinished records. Default: 16 MiB.
   */
  readonly fetchBytes?: number;
  /**
   * The consumer's rack or availability zone, like Kafka's `client.rack`. If the brokers set
   * `replica.selector.class`, the consumer reads from an in-sync replica whose `broker.rack` is the
   * same (KIP-392). By default, it reads from leaders.
   */
  readonly rack?: string;
  /** How many bytes a broker accumulates before it sends them. Default: 1. */
  readonly minBytes?: number;
  /** The longest that a broker waits for `minBytes`. Default: 500 ms. */
  readonly maxWaitMs?: number;
  /**
   * The maximum size of a batch after decompression. A larger batch fails the iteration. Default:
   * 128 MiB, which is also the brokers' limit.
   */
  readonly maxDecompressedBytes?: number;
  /**
   * How long to wait for a topic that does not exist, in case it was just created. Default: 2 s.
   */
  readonly topicTimeoutMs?: number;
  /**
   * Asks the broker to create a topic that is missing when reading starts, as Kafka's clients do.
   * The broker does so only if `auto.create.topics.enable` is set. Default: false.
   */
  readonly autoCreateTopics?: boolean;
}

/** Options for `subscribe` and `batches`. */
export interface IterationOptions {
  /** Aborting this signal makes the iteration throw `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Called when a partition's position has moved, even if only past markers or aborted records,
   * and when the partition reaches or leaves its end. It is called while the loop waits for its
   * next item, so the loop has received every record below `position`. An exception ends the loop.
   * @internal
   */
  readonly onProgress?: ((progress: PartitionProgress) => void) | undefined;
  /**
   * Called for each commit or abort marker that the loop passes. With "read_uncommitted", an offset
   * that has neither a record nor a marker was removed by compaction. An exception ends the loop.
   * @internal
   */
  readonly onMarker?: ((marker: TopicPartition & { readonly offset: number }) => void) | undefined;
  /**
   * Without a group, this is called once every partition has its start offset, so that no record
   * that is written later is missed.
   * @internal
   */
  readonly onStarted?: (() => void) | undefined;
}

/** @internal The argument of `IterationOptions.onProgress`. */
export interface PartitionProgress extends PartitionPosition {
  /**
   * Whether the position has reached the high watermark that the leader last reported (KIP-695).
   * It is false until the leader has responded, and while the partition is paused or disconnected.
   * It is also false while a transaction is open, because its records may still be delivered.
   */
  readonly isAtEnd: boolean;
  /** The last stable offset in the leader's latest fetch response, or 0 before the first one. */
  readonly lastStableOffset: number;
  /** The leader epoch of the last consumed batch or marker, or of the start position, or -1. */
  readonly leaderEpoch: number;
  /**
   * Set if compaction has removed records between `position` and the end of the next batch. It is
   * the high watermark of that batch's fetch, so the records that replaced them lie below it.
   */
  readonly compactedEnd?: number;
}

/** A result of `consumer.lag()`. */
export interface ConsumerLag extends TopicPartition {
  /** The number of offsets between the consumer's position and the end of the partition. */
  readonly lag: number;
}

/**
 * Reads records. With a `group`, it reads the partitions that the group assigns to it and commits
 * its progress. Without one, it reads every partition that you specify, and you track the offsets.
 *
 * A consumer runs one iteration or `run` call at a time, and refuses another with
 * `INVALID_REQUEST`. Exiting the loop stops its fetches and leaves the group. A running consumer
 * retries through outages. It fails with its signal's reason, or with an error that retrying cannot
 * fix, such as a missing permission, `UNKNOWN_TOPIC_OR_PARTITION`, `OFFSET_OUT_OF_RANGE` or
 * `CORRUPT_MESSAGE`.
 */
export interface Consumer extends AsyncDisposable {
  /**
   * Yields records one at a time, in order within each partition. Throws as `Consumer` describes.
   *
   * In a group, it throws `INVALID_CONFIG` unless the consumer has `autoCommitMs` or `startAt`,
   * because a loop cannot tell the consumer when a record is finished. `run` needs neither.
   *
   * @example for await (const record of consumer.subscribe("orders")) console.log(record.offset);
   */
  subscribe<const S extends Source | RegExp>(
    sources: Sources<S>,
    options?: IterationOptions,
  ): AsyncIterableIterator<RecordsOf<S>>;

  /** Yields whole batches, which is faster. Use a plain `for` on each. Throws like `subscribe`. */
  batches<const S extends Source | RegExp>(
    sources: Sources<S>,
    options?: IterationOptions,
  ): AsyncIterableIterator<ConsumedBatch<RecordsOf<S>>>;

  /**
   * Consumes, processes and produces exactly once. What `handler` sends to `tx` is committed in one
   * transaction with the offset of its record, and so is a dead letter. Requires a `group`.
   *
   * If a transaction aborts, the consumer rewinds to its committed offsets and calls `handler`
   * again, so other side effects can happen more than once. `run` survives broker failures. It
   * rejects with `ProducerFencedError` if another instance takes over the transactional id, and
   * with `TransactionAbortedError` if an output topic is missing. Output that is too large or
   * invalid fails its record with `NonRetriableError`.
   *
   * @example
   * await consumer.run("orders", (order, { tx }) => {
   *   tx.send("invoices", { key: order.key, value: invoiceFor(order.value) });
   * }, { transactionalId: "billing-1" });
   */
  run<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: TransactionalHandler<RecordsOf<S>>,
    options: TransactionalRunOptions,
  ): Promise<void>;

  /**
   * Calls `handler` at least once for each record. Requires a `group`. Resolves after `close`, or
   * at the end with `stopAtEnd`.
   *
   * If a record fails its last attempt and there is no `deadLetter` topic, `run` rejects with that
   * error. The partition's next owner then starts at the same record.
   */
  run<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: Handler<RecordsOf<S>>,
    options?: RunOptions,
  ): Promise<void>;

  /**
   * Like `run`, but calls `handler` with many records of one partition, for example to write them
   * in one database transaction. A batch has the records that are already fetched, however they
   * were produced, and waits for more only with `minRecords`. It is finished or retried as a whole,
   * before the partition's next one starts. There are no dead letters, because an error names no
   * record, so it rejects with the error of a batch's last attempt.
   *
   * @example await consumer.runBatches("orders", ({ records }) => insertAll(records));
   */
  runBatches<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: Handler<PartitionRecords<RecordsOf<S>>>,
    options?: BatchRunOptions,
  ): Promise<void>;

  /**
   * Commits `offsets`, and resolves once the commit is durable. Without arguments, it commits all
   * finished records and, in a `for await` loop, the current record too. With `run`, a record is
   * not finished until its handler returns; to commit it from inside the handler, pass its offset +
   * 1.
   *
   * Code that reads ahead must pass `offsets`, because a loop's records count as finished once the
   * next is requested. With `autoCommitMs: false`, it may also do so after the loop has ended. That
   * rejects with `NON_EMPTY_GROUP` if the group has other members or this one has an `instanceId`,
   * and with `FENCED_MEMBER_EPOCH` if the group's offset has moved since.
   *
   * Otherwise call this only during a loop, or from a handler or a rebalance hook. Rejects with
   * `FENCED_MEMBER_EPOCH` if the partitions were lost (the loop can continue), and with
   * `INVALID_REQUEST` for a partition that is not assigned. It can also reject with
   * `OFFSET_METADATA_TOO_LARGE` or `TimeoutError`. A `run` with a `transactionalId` commits by
   * itself and refuses this call.
   */
  commit(offsets?: readonly OffsetToCommit[]): Promise<void>;
  /**
   * Returns the group's committed offsets for `partitions`, by default the current assignment.
   * Rejects with `INVALID_CONFIG` without a `group`, and otherwise like an `Admin` call.
   */
  committed(partitions?: readonly TopicPartition[]): Promise<ConsumerOffset[]>;
  /**
   * Returns the state of the latest `run` or loop, without a request. A handler that exceeds
   * `maxProcessingMs` counts as an error.
   */
  probe(): Probe;
  /**
   * Returns the lag of each assigned partition. Rejects within about five seconds if that is
   * unknown: during an outage, until the consumer has joined its group, or after it has failed.
   */
  lag(): Promise<ConsumerLag[]>;
  /** The member's id and epoch, or undefined while the consumer is not in a group. */
  readonly member: MemberIdentity | undefined;

  /**
   * Moves a partition to another position, and discards its fetched but unread records. A `run`
   * with a `transactionalId` allows this only in `onAssigned`. Rejects with `INVALID_REQUEST`
   * elsewhere in such a run, and for a partition that is not assigned.
   */
  seek(target: TopicPartition & { readonly to: StartPosition }): Promise<void>;
  /**
   * Stops delivering records from these partitions until `resume`. A group member ignores
   * partitions that it does not own, and a partition is no longer paused once it is reassigned.
   * Without a group, it throws `INVALID_REQUEST` for a partition that it does not read.
   *
   * Retries wait too. A handler that fails while its partition is paused uses no attempt, and gets
   * its record again after `resume`, unless the error is one that is never retried.
   */
  pause(partitions: Iterable<TopicPartition>): void;
  /** Resumes paused partitions where they left off. Throws like `pause`. */
  resume(partitions: Iterable<TopicPartition>): void;
  /** Returns the offset of the next record to yield or, with `run`, of the first unfinished one. */
  position(partition: TopicPartition): number | undefined;
  /**
   * The partitions that the consumer is reading. A partition without a leader appears later, once
   * its start offset is known.
   */
  readonly assignment: readonly TopicPartition[];

  /**
   * Ends the iteration, commits finished records and leaves the group. Errors are thrown by the
   * loop or by `run`, not by `close`.
   *
   * It waits up to `timeoutMs` for the handlers of `run`. It does not wait for a loop body, whose
   * current record is delivered again; to let that record finish, abort the loop's signal instead.
   * Do not await `close` inside a handler or hook, because it would wait for itself.
   */
  close(options?: CloseOptions): Promise<void>;
}
