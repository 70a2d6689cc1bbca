import type { CompressionCodec } from "@sordini/records";
import type { SordiniError } from "../errors.ts";
import type { Bytes, SentKey, SentValue, Topic } from "./topic.ts";
import type { OnWaiting } from "./waiting.ts";

/** Headers to send: an object, or pairs where a name repeats. */
export type HeadersInput =
  | Readonly<Record<string, Bytes | null>>
  | Iterable<readonly [name: string, value: Bytes | null]>;

/** A record to send. A null value is a tombstone: it deletes the key on a compacted topic. */
export interface OutgoingRecord<Key = Bytes, Value = Bytes> {
  readonly key?: Key | null | undefined;
  readonly value: Value | null;
  readonly headers?: HeadersInput | undefined;
  /** Milliseconds since 1970; default: now. */
  readonly timestampMs?: number | undefined;
  /** Default: the partitioner's choice. */
  readonly partition?: number | undefined;
}

export type RecordFor<T extends Topic> = OutgoingRecord<SentKey<T>, SentValue<T>>;

/** Where a record was stored. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  /** -1 with `acks: 0`, where the broker does not answer, and for a record that failed. */
  readonly offset: number;
}

/** Called once a record: `error` is null when it was acknowledged, `place.offset` is -1 if not. */
export type OnDelivery = (error: SordiniError | null, place: RecordMetadata) => void;

/** Chooses a partition in [0, partitionCount) from a record's serialized key. */
export type Partitioner = (choice: PartitionChoice) => number;

export interface PartitionChoice {
  readonly topic: string;
  readonly key: Bytes | null;
  readonly partitionCount: number;
}

export type Acks = "all" | 1 | 0;

export interface ProducerOptions {
  /**
   * "all" (default): acknowledged once durable on every in-sync replica. 1: once the leader has
   * written it. 0: never acknowledged, may be lost without notice.
   */
  readonly acks?: Acks;
  /**
   * Each record is stored once, however often it had to be sent, and in its order. Default: true
   * with `acks: "all"`, which it needs, else false: then a retry may store records twice.
   */
  readonly idempotent?: boolean;
  /** Default "none". */
  readonly compression?: CompressionCodec;
  /**
   * How long a batch waits for more records. Default 0: it leaves at once while nothing of its
   * partition is under way, and gathers records meanwhile.
   */
  readonly lingerMs?: number;
  /** A batch is full at this size before compression. Default 256 KiB, at most 32 MiB. */
  readonly batchBytes?: number;
  /** Most bytes of one request to one broker. Default 1 MiB, at most 32 MiB. */
  readonly requestBytes?: number;
  /** Records that are not acknowledged yet, in bytes; `send` waits above it. Default 32 MiB. */
  readonly bufferBytes?: number;
  /**
   * A record fails when it is not acknowledged this long after it found room in the buffer, retries
   * included. For a topic that is not known yet, since no broker answers, it waits as long. Default
   * 120 s.
   */
  readonly deliveryTimeoutMs?: number;
  /** How long a topic is waited for that brokers say is not there. Default 2 s. */
  readonly topicTimeoutMs?: number;
  /** Default: murmur2 of the key as in Java; without a key one partition a batch. */
  readonly partitioner?: Partitioner;
  /**
   * Called when a partition's records have not been acknowledged for a second and are tried on (no
   * leader, no connection, too few replicas in sync) or a topic could not be looked up for as long,
   * and every five seconds while that lasts. Default: the client's.
   */
  readonly onWaiting?: OnWaiting;
}

export interface SendOptions {
  /**
   * Ends the wait for buffer space or for the acknowledgement, not the delivery of what is sent.
   */
  readonly signal?: AbortSignal | undefined;
}

export interface CloseOptions {
  /** What is not delivered by then fails. Default 30 s. */
  readonly timeoutMs?: number | undefined;
}

/**
 * Sends records in batches. Per partition they are stored in the order in which they were sent,
 * each once. See `idempotent`.
 */
export interface Producer extends AsyncDisposable {
  /**
   * Resolves once the record is acknowledged as `acks` says, rejects when it cannot be delivered.
   * Waits for space when `bufferBytes` are used. The failure of a send that nobody awaits is an
   * unhandled rejection, as of any promise.
   */
  send<const T extends Topic>(
    topic: T,
    record: RecordFor<T>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;

  /**
   * Resolves in the order of `records` once all are acknowledged; rejects with the first failure.
   * They are taken as there is room, before whatever is sent to the topic later: leave them as they
   * are until it has settled.
   */
  sendMany<const T extends Topic>(
    topic: T,
    records: Iterable<RecordFor<T>>,
    options?: SendOptions,
  ): Promise<RecordMetadata[]>;

  /**
   * The quick way, without a promise: puts the record into its batch and calls `onDelivery` later.
   * Never waits. False: there is no space, or the topic is not known yet; nothing was taken then,
   * and the record is to be offered again after `await producer.ready(topic)`. Throws
   * SerializationError, or SordiniError for a record that cannot be stored.
   */
  enqueue<const T extends Topic>(topic: T, record: RecordFor<T>, onDelivery: OnDelivery): boolean;

  /** Resolves once `topic` is known and there is buffer space. Rejects for an unknown topic. */
  ready(topic: Topic, options?: SendOptions): Promise<void>;

  /** Sends what is gathered, and resolves once everything sent before is acknowledged or failed. */
  flush(options?: SendOptions): Promise<void>;

  /**
   * Flushes within `timeoutMs`, then ends: what is not acknowledged by then is rejected. Never
   * rejects itself for records that failed.
   */
  close(options?: CloseOptions): Promise<void>;

  /** Bytes of records that are not acknowledged yet. */
  readonly bufferedBytes: number;
}
