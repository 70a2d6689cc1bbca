import type { Topic, TopicPartition } from "./topic.ts";

/** Awaited; hooks never overlap each other. What one throws ends the iteration, or `run`. */
export type RebalanceHook = (partitions: readonly TopicPartition[]) => unknown;

/** Options of a consumer that is a member of a group. All others need `group`. */
export interface GroupOptions {
  /**
   * Consumers of one group share the partitions of their topics, and each goes on at the offset
   * that the group has committed. A consumer is a member while it iterates, or runs.
   */
  readonly group?: string | undefined;
  /**
   * Makes it a static member (KIP-345): when it ends, its partitions wait for the next consumer of
   * this name, for up to the brokers' `group.consumer.session.timeout.ms`.
   */
  readonly instanceId?: string | undefined;
  /** How the coordinator shares partitions out (KIP-848). Default: "uniform". */
  readonly assignor?: "uniform" | "range";
  /**
   * What is finished is committed this often, and before a partition is given up. A record, or a
   * batch, is finished when the loop asks for the next one, or its handler has returned: the one at
   * which a loop breaks or throws is read again. False: only `commit` commits. Default 1 s.
   */
  readonly autoCommitMs?: number | false;
  /**
   * A record, a batch or a hook that takes longer is taken to hang: the consumer leaves its group,
   * calls `onLost` and fails with PROCESSING_TIMED_OUT. Kafka's `max.poll.interval.ms`. Default 5
   * minutes.
   */
  readonly maxProcessingMs?: number;
  /**
   * Before the first record of these partitions, which are new to it: the place to `seek`. A loop
   * is at no record of any partition meanwhile.
   */
  readonly onAssigned?: RebalanceHook;
  /**
   * After the last record of these partitions, and before another member gets them: the place to
   * `commit`. A loop gets no record of any partition meanwhile.
   */
  readonly onRevoked?: RebalanceHook;
  /**
   * These partitions were taken away without notice: the member was cut off, or its event loop
   * stood still for seconds. What it had not committed is processed again. It joins anew by itself.
   */
  readonly onLost?: RebalanceHook;
}

/** A member as its coordinator knows it. */
export interface MemberIdentity {
  readonly id: string;
  /** The member epoch: grows whenever the group shares out anew. */
  readonly epoch: number;
}

export interface OffsetToCommit extends TopicPartition {
  /** Of the next record to be read: that of the last one processed, plus one. */
  readonly offset: number;
  /** Kept with it, up to the brokers' `offset.metadata.max.bytes`. */
  readonly metadata?: string;
}

export interface ConsumerOffset extends TopicPartition {
  /** Null: the group has committed none. */
  readonly offset: number | null;
  readonly metadata: string;
}

export interface HandlerContext {
  /** From 1. */
  readonly attempt: number;
  /** Aborted when the partition is lost: another member may be processing the record by then. */
  readonly signal: AbortSignal;
}

/** Awaited. The record is finished when it returns, and has failed when it throws. */
export type Handler<R> = (record: R, context: HandlerContext) => unknown;

export interface RunOptions {
  /** Handlers that run at the same time. Default 1. */
  readonly concurrency?: number;
  /**
   * Which records wait for each other: those of a partition (default), or those of a partition that
   * have the same key; records without a key then wait for none. Either way an offset is committed
   * only when all records before it are finished.
   */
  readonly orderBy?: "partition" | "key";
  /** Default: one attempt. A SerializationError is never tried again. */
  readonly retry?: RetryOptions;
  /**
   * A topic, which must exist, for records whose last attempt failed. They keep key, value and
   * headers, and get the headers `sordini.dead-letter.` `topic`, `partition`, `offset`,
   * `timestamp`, `group`, `attempts`, `error` and `message`. Without it such a record ends `run`
   * with its error. A record that fails while `run` ends is left to the next member instead.
   */
  readonly deadLetter?: Topic;
  /**
   * Hears what a handler has thrown, before the record is tried again or becomes a dead letter: the
   * place to log it. Awaited; what it throws ends `run`.
   */
  readonly onError?: (error: unknown, failed: FailedAttempt) => unknown;
  /** Abort ends it as `close` does, and makes it reject with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

export interface FailedAttempt extends TopicPartition {
  readonly offset: number;
  /** From 1. */
  readonly attempt: number;
  /** False: the record is tried again. */
  readonly isLast: boolean;
}

export interface RetryOptions {
  /** The first one included. Infinity: until the handler succeeds. */
  readonly attempts: number;
  /** The pause between attempts: fixed, or doubling from first to most. Default [100, 10_000]. */
  readonly backoffMs?: number | readonly [first: number, most: number];
}
