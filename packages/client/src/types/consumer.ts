import type {
  ConsumerOffset,
  GroupOptions,
  Handler,
  MemberIdentity,
  OffsetToCommit,
  RunOptions,
} from "./group.ts";
import type { CloseOptions } from "./producer.ts";
import type { ReceivedKey, ReceivedValue, Topic, TopicPartition } from "./topic.ts";
import type { OnWaiting } from "./waiting.ts";

/** Where to read from: an offset, or a time (the first record at or after it). */
export type StartPosition =
  | "earliest"
  | "latest"
  | number
  | Date
  | { readonly timestampMs: number };

/** What to read: a topic with all its partitions, or one partition of it. */
export type Source = Topic | PartitionSource;

export interface PartitionSource<T extends Topic = Topic> {
  readonly topic: T;
  readonly partition: number;
  /** Default: the consumer's `from`. */
  readonly from?: StartPosition;
}

/**
 * One source, or several. A member of a group may name topics by a RegExp, also future ones; no
 * RegExp matches an internal topic.
 */
export type Sources<S extends Source | RegExp> = S | readonly S[];

type TopicOf<S> = S extends RegExp ? string : S extends PartitionSource<infer T> ? T : S;
type NameOf<T extends Topic> = T extends { readonly name: infer Name extends string } ? Name : T;

/** Records of these sources; a union where their topics differ, which `record.topic` narrows. */
export type RecordsOf<S extends Source | RegExp> =
  TopicOf<S> extends infer T
    ? T extends Topic
      ? ConsumedRecord<ReceivedKey<T>, ReceivedValue<T>, NameOf<T> & string>
      : never
    : never;

/**
 * One record. Key, value and headers are decoded when they are asked for; bytes are views that keep
 * their whole batch in memory, so copy what is to live long.
 */
export interface ConsumedRecord<Key = Uint8Array, Value = Uint8Array, Name extends string = string>
  extends TopicPartition {
  readonly topic: Name;
  readonly offset: number;
  /** Milliseconds since 1970. */
  readonly timestampMs: number;
  /** Throws SerializationError when the bytes do not follow the topic's definition. */
  readonly key: Key | null;
  /** Null is a tombstone. Throws SerializationError as `key` does. */
  readonly value: Value | null;
  readonly headers: RecordHeaders;
}

/** Headers in the order in which they were sent; a name may repeat. */
export interface RecordHeaders extends Iterable<readonly [name: string, value: Uint8Array | null]> {
  /** The last value of that name as text; null when it has none, undefined when it is absent. */
  get(name: string): string | null | undefined;
  /** All values of that name as bytes. */
  getAll(name: string): (Uint8Array | null)[];
  has(name: string): boolean;
  readonly size: number;
}

/** One record batch as its producer made it. Iterate it, once or more often, for its records. */
export interface ConsumedBatch<R = ConsumedRecord> extends TopicPartition, Iterable<R> {
  /** Offset of the first record that is yielded. */
  readonly firstOffset: number;
  /** The offset after the batch: what to store in order to go on from here. */
  readonly nextOffset: number;
  /**
   * Where committed records ended when the batch was read; `highWatermark - nextOffset` is the lag.
   */
  readonly highWatermark: number;
  /** Bytes of the batch as it was stored. */
  readonly sizeBytes: number;
}

export interface ConsumerOptions extends GroupOptions {
  /**
   * Default "latest". In a group only for partitions in which it has committed nothing, such as
   * those that were added while no member ran: say "earliest" where no record may be passed over.
   */
  readonly from?: StartPosition;
  /** Ends the iteration where each partition ended when it began, instead of waiting for more. */
  readonly stopAtEnd?: boolean;
  /**
   * Where to go on when the offset is no longer, or not yet, in the log. Default "error"; in a
   * group "earliest", since an error would meet each of its members in turn.
   */
  readonly outOfRange?: "earliest" | "latest" | "error";
  /** Batches that are received and not yet read, in bytes. Default 16 MiB. */
  readonly fetchBytes?: number;
  /** A broker waits until this many bytes are there ... Default 1. */
  readonly minBytes?: number;
  /** ... but not longer than this. Default 500 ms. */
  readonly maxWaitMs?: number;
  /**
   * Most bytes of one batch when decompressed; above it reading fails, and says so.
   * Default 128 MiB, the most that a broker accepts.
   */
  readonly decompressedBytesMax?: number;
  /** How long a topic is waited for that brokers say is not there. Default 2 s. */
  readonly topicTimeoutMs?: number;
  /**
   * Called when a partition could not be read for a second and is tried on (no leader, no
   * connection), or where to begin could not be asked for as long, and every five seconds while
   * that lasts. Default: the client's.
   */
  readonly onWaiting?: OnWaiting;
}

export interface IterationOptions {
  /** Abort makes the iteration throw `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

export interface ConsumerLag extends TopicPartition {
  /** Offsets between the consumer's position and the high watermark. */
  readonly lag: number;
}

/**
 * Reads partitions: those that its group gives it, or without a group all that it names, and then
 * offsets are the program's to keep. One iteration, or `run`, at a time; leaving its loop closes
 * its streams, and leaves the group.
 */
export interface Consumer extends AsyncDisposable {
  /** Records, one at a time. Order holds within a partition. */
  subscribe<const S extends Source | RegExp>(
    sources: Sources<S>,
    options?: IterationOptions,
  ): AsyncIterableIterator<RecordsOf<S>>;

  /** Whole batches, the quick way: `for await` over batches, a plain `for` over their records. */
  batches<const S extends Source | RegExp>(
    sources: Sources<S>,
    options?: IterationOptions,
  ): AsyncIterableIterator<ConsumedBatch<RecordsOf<S>>>;

  /**
   * Calls `handler` for each record, at least once; needs a group. Resolves after `close`, or at
   * the end with `stopAtEnd`. Rejects with the error of a record that has failed for good and has
   * no dead-letter topic to go to: the group's next member begins with that record.
   */
  run<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: Handler<RecordsOf<S>>,
    options?: RunOptions,
  ): Promise<void>;

  /**
   * Commits `offsets`, or else all that is finished and the record that the loop is at; resolves
   * once that is durable. The record of a handler is not finished before that has returned: name
   * its offset + 1. Only while it is a member: in its loop, a handler or a hook. Rejects with
   * FENCED_MEMBER_EPOCH when the partitions were lost (the loop may go on), INVALID_REQUEST for a
   * partition that is not its own, OFFSET_METADATA_TOO_LARGE, and TimeoutError.
   */
  commit(offsets?: readonly OffsetToCommit[]): Promise<void>;
  /** What its group has committed in these partitions; default: in its assignment. */
  committed(partitions?: readonly TopicPartition[]): Promise<ConsumerOffset[]>;
  /** How far it is behind in each partition of its assignment. */
  lag(): Promise<ConsumerLag[]>;
  /** Undefined while it is no member of a group. */
  readonly member: MemberIdentity | undefined;

  /** Goes on from elsewhere. What was received and not yielded yet is dropped. */
  seek(target: TopicPartition & { readonly to: StartPosition }): Promise<void>;
  /**
   * Yields nothing of these partitions until `resume`, which goes on where they were. A member
   * passes over those that it does not have, and a partition that it gets anew is not paused.
   */
  pause(partitions: Iterable<TopicPartition>): void;
  resume(partitions: Iterable<TopicPartition>): void;
  /** Offset of the next record to be yielded, or with `run` of the first unfinished one. */
  position(partition: TopicPartition): number | undefined;
  /**
   * The partitions that the running iteration reads. One whose beginning cannot be found yet, since
   * it has no leader, comes later: it holds up no other one.
   */
  readonly assignment: readonly TopicPartition[];

  /**
   * Ends a running iteration as `break` does. A member commits what is finished and leaves its
   * group; it waits up to `timeoutMs` for handlers of `run`, but not for a loop, whose record in
   * hand is read again (abort its signal to have it finished). What fails is thrown by the loop, or
   * by `run`. A handler or a hook may call it, but not await it: it would wait for itself.
   */
  close(options?: CloseOptions): Promise<void>;
}
