import type { CompressionCodec } from "@sordini/records";
import type { SordiniError } from "../errors.ts";
import type { Bytes } from "./serde.ts";
import type { SentKey, SentValue, Topic } from "./topic.ts";

export type { CompressionCodec };

/** Headers to send. Use an object, or name-value pairs if a name occurs more than once. */
export type HeadersInput =
  Readonly<Record<string, Bytes | null>> | Iterable<readonly [name: string, value: Bytes | null]>;

/**
 * A record to send. Any other field, such as `timestamp`, is refused with a `SerializationError`.
 * A consumed record can be sent as it is: its `topic` and `offset` are ignored, and it keeps its
 * `timestampMs`. It and a spread of it keep its `partition` only with the same key, in a topic with
 * as many partitions. Otherwise the partitioner chooses. A spread with another `partition` is
 * refused, so name the fields to choose one: `{ key: record.key, value: record.value, partition }`.
 */
export interface OutgoingRecord<Key = Bytes, Value = Bytes> {
  /** The key. Records with the same key go to the same partition. */
  readonly key?: Key | null | undefined;
  /** The value. Null is a tombstone, which deletes the key in a compacted topic. */
  readonly value: Value | null;
  readonly headers?: HeadersInput | undefined;
  /** The timestamp, in milliseconds since 1970. Default: the current time. */
  readonly timestampMs?: number | undefined;
  /** An explicit partition. By default, the partitioner chooses. */
  readonly partition?: number | undefined;
}

/** The type of record that can be sent to topic `T`. */
export type RecordFor<T extends Topic> = OutgoingRecord<SentKey<T>, SentValue<T>>;

/**
 * The record type of `send`. It is `RecordFor<T>`, but rejects `{ ...record, partition }` for a
 * consumed record at compile time. That works because TypeScript refuses a plain number for a type
 * that has only optional properties.
 */
export type RecordToSend<T extends Topic> =
  | (RecordFor<T> & { readonly "~copy"?: undefined })
  | (Omit<RecordFor<T>, "partition"> & {
      readonly partition?: { readonly "~consumed"?: true } | undefined;
    });

/** Where a record was stored. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  /** The record's offset. It is -1 with `acks: 0` and for a record that failed. */
  readonly offset: number;
}

/**
 * Called once per record. `error` is null if the record was acknowledged. `leaderEpoch` is then the
 * epoch of the acknowledging leader, according to the producer's metadata.
 */
export type OnDelivery = (
  error: SordiniError | null,
  metadata: RecordMetadata,
  leaderEpoch?: number,
) => void;

/** Returns a partition from 0 to `partitionCount - 1` for a record. */
export type Partitioner = (choice: PartitionChoice) => number;

/** The argument of a `Partitioner`. */
export interface PartitionChoice {
  readonly topic: string;
  /** The serialized key. */
  readonly key: Bytes | null;
  readonly partitionCount: number;
}

/** How many replicas must have a record before it is acknowledged. See `ProducerOptions`. */
export type Acks = "all" | 1 | 0;

/** Options for `client.producer()`. */
export interface ProducerOptions {
  /**
   * When a record is acknowledged. With "all" (the default), once it is on the disk of every
   * in-sync replica. 1 waits for the same, but also accepts a record while fewer than
   * `min.insync.replicas` are in sync, and that record can be lost. On Kafka, or with
   * `sordini.durability=page-cache`, 1 waits only for the leader. With 0, the producer does not
   * wait, and can lose records.
   */
  readonly acks?: Acks;
  /**
   * Stores each record exactly once and in order, even if the producer retries. Requires `acks:
   * "all"`, and is then true by default. Without it, a retry may create duplicates, and a record
   * that has timed out may be stored after later ones.
   */
  readonly idempotent?: boolean;
  /** The codec for batches: "none" (the default), "gzip", "snappy", "lz4" or "zstd". */
  readonly compression?: CompressionCodec;
  /**
   * How long a batch waits for more records. Default: 0. Even then, records accumulate into a batch
   * while the partition's previous request is in flight.
   */
  readonly lingerMs?: number;
  /** The size at which a batch is full, before compression. Default: 256 KiB. Maximum: 32 MiB. */
  readonly batchBytes?: number;
  /** The maximum size of one produce request. Default: 1 MB. Maximum: 32 MiB. */
  readonly requestBytes?: number;
  /**
   * The memory for unacknowledged records, which producers with equal options share. `send` waits
   * while it is full. In an outage, once as much again (at least 32 MiB) is waiting, further sends
   * fail at once with THROTTLING_QUOTA_EXCEEDED. Default: 32 MiB.
   */
  readonly bufferBytes?: number;
  /**
   * How long a send may take, counted from the call. It includes retries and the waits for
   * metadata, schemas and buffer space, but not the time for which the process is frozen or its
   * event loop is blocked. Default: 120 s.
   */
  readonly deliveryTimeoutMs?: number;
  /**
   * How long to wait for a topic that does not exist, in case it was just created. Default: 2 s.
   */
  readonly topicTimeoutMs?: number;
  /**
   * Asks the broker to create a topic that is missing at its first record, as Kafka's clients do.
   * The broker does so only if `auto.create.topics.enable` is set. Default: false.
   */
  readonly autoCreateTopics?: boolean;
  /**
   * A custom partitioner. By default, keys are hashed with murmur2 as in the Java client. Records
   * without a key fill a batch for one partition, and then go to the partition with the least
   * unacknowledged data.
   */
  readonly partitioner?: Partitioner;
}

/** The producer options that also apply to transactions, which are always idempotent. */
export type BatchingOptions = Omit<ProducerOptions, "acks" | "idempotent">;

/** The options that make a producer or `consumer.run` transactional. */
export interface TransactionOptions {
  /**
   * Identifies this producer across restarts. A new producer with the same id fences the previous
   * one and aborts its open transaction, so each running instance needs an id of its own.
   */
  readonly transactionalId: string;
  /**
   * How long a transaction may stay open after its first write before the coordinator aborts it.
   * Default: 60 s. Maximum: the brokers' `transaction.max.timeout.ms`. The transaction of a
   * producer that has died is aborted within about a second, regardless of this timeout.
   */
  readonly transactionTimeoutMs?: number;
}

/** Options for `client.producer()` that create a `TransactionalProducer`. */
export interface TransactionalProducerOptions extends BatchingOptions, TransactionOptions {}

/** Options for the producer's asynchronous methods. */
export interface SendOptions {
  /** Aborts the wait for buffer space or an acknowledgement. A buffered record is still sent. */
  readonly signal?: AbortSignal | undefined;
}

/** Options for closing a client, producer, consumer or queue. */
export interface CloseOptions {
  /** How long to wait for pending work before abandoning it. Default: 30 s. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Sends records in batches. With the default options, each acknowledged record is stored exactly
 * once, and the records of a partition are stored in the order in which you sent them.
 */
export interface Producer extends AsyncDisposable {
  /**
   * Sends a record and resolves once it is acknowledged. Waits if the buffer is full. For high
   * throughput, start many sends before you await them.
   *
   * Rejects if the record cannot be delivered, for example with `SerializationError`,
   * `MESSAGE_TOO_LARGE`, `UNKNOWN_TOPIC_OR_PARTITION`, `TOPIC_AUTHORIZATION_FAILED` or
   * `CLIENT_CLOSED`. After a `TimeoutError`, the record may or may not have been stored, so sending
   * it again can create a duplicate.
   *
   * @example const { offset } = await producer.send("orders", { key: "u1", value: "paid" });
   */
  send<const T extends Topic>(
    topic: T,
    record: RecordToSend<T>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;

  /**
   * Sends several records, and resolves to their metadata in order once all are acknowledged.
   * Rejects with the first failure. Later sends to the topic wait behind these records. The
   * producer reads them only as buffer space becomes free, so do not modify them until the promise
   * settles. Each acknowledgement restarts the delivery timeout of the records not yet read.
   */
  sendMany<const T extends Topic>(
    topic: T,
    records: Iterable<RecordToSend<T>>,
    options?: SendOptions,
  ): Promise<RecordMetadata[]>;

  /**
   * The fastest way to send, because it creates no promise. Buffers the record, returns true and
   * calls `onDelivery` later. Throws if the record is invalid.
   *
   * Returns false without buffering the record if the buffer is full, or if the topic's metadata or
   * schemas are not loaded yet. In that case, call `await producer.ready(topic)` and try again.
   */
  enqueue<const T extends Topic>(
    topic: T,
    record: RecordToSend<T>,
    onDelivery: OnDelivery,
  ): boolean;

  /** Resolves once `enqueue` can accept a record for `topic`. Rejects for an unknown topic. */
  ready(topic: Topic, options?: SendOptions): Promise<void>;

  /** Sends buffered records now, and waits for each one's outcome. Rejects only if aborted. */
  flush(options?: SendOptions): Promise<void>;

  /**
   * Flushes for up to `timeoutMs`, then fails the remaining records and closes the producer. Failed
   * records reject their own promises, not this one, and may still be stored. The records of other
   * producers are not affected.
   */
  close(options?: CloseOptions): Promise<void>;

  /** The total size of this producer's records that are not yet acknowledged. */
  readonly bufferedBytes: number;
}
