import type { SordiniError } from "../errors.ts";
import type { ChangeOptions } from "./change-options.ts";
import type { GroupReset, ResetOffset } from "./group-admin.ts";
import type { QueueName } from "./jobs.ts";
import type { TopicPartition } from "./topic.ts";

// The types for the queue methods of `Admin`. A queue is a share group (KIP-932), its jobs are
// the records of its topics, and its workers are the group's members.

/**
 * The jobs of a queue or of one of its partitions. A null value is unknown. Apache Kafka reports
 * only `unfinished`.
 */
export interface QueueBacklog {
  /** The sum of `ready`, `active`, `retrying` and `deadLettering`. Kafka calls it the lag. */
  readonly unfinished: number | null;
  /**
   * The jobs that a worker could take now. Like a lag, it includes transaction markers and
   * compacted offsets until a worker has passed them.
   */
  readonly ready: number | null;
  /** The jobs that workers hold. */
  readonly active: number | null;
  /** The jobs that wait for the end of their backoff. */
  readonly retrying: number | null;
  /** The jobs that have failed for good, and are not in the dead-letter topic yet. */
  readonly deadLettering: number | null;
  /** The jobs that failed for good since the last reset, until a retry, removal or redrive. */
  readonly dead: number | null;
  /** The unfinished jobs that retention or `deleteRecords` has removed since the last reset. */
  readonly expired: number | null;
  /** The age of the first unfinished job by its timestamp, or 0 if there is none. */
  readonly oldestAgeMs: number | null;
}

/** A queue's progress in one partition. */
export interface QueuePartition extends TopicPartition, QueueBacklog {
  /** The first unfinished offset. Null until a worker has fetched: all records count as ready. */
  readonly startOffset: number | null;
  /** The leader epoch that was stored with `startOffset`, or null. */
  readonly leaderEpoch: number | null;
  /** The high watermark, or null if it is unknown. */
  readonly endOffset: number | null;
  /** Why values are unknown, for example because the partition has no leader. */
  readonly error: SordiniError | null;
}

/** One member of a share group. */
export interface QueueWorker {
  readonly memberId: string;
  readonly clientId: string;
  readonly host: string;
  /** The member epoch. */
  readonly epoch: number;
  /** The partitions assigned to the worker. Other workers may have them too. */
  readonly assignment: readonly TopicPartition[];
}

/** The result of `describeQueue`. Its counts are the totals of `partitions`, or null if none. */
export interface QueueDescription extends QueueBacklog {
  readonly group: string;
  /** Sorted by name. */
  readonly topics: readonly string[];
  /** Those of `topics` that are paused. It is null without DescribeConfigs on the group. */
  readonly pausedTopics: readonly string[] | null;
  /** The delayed jobs not yet appended to the topics. Every queue on those topics counts them. */
  readonly scheduled: number | null;
  readonly workers: readonly QueueWorker[];
  readonly partitions: readonly QueuePartition[];
  /** The address of the broker that coordinates the group. */
  readonly coordinator: { readonly host: string; readonly port: number };
  /** Why values are unknown, in one sentence for each cause. */
  readonly warnings: readonly string[];
}

/** Options for `describeQueue`. */
export interface DescribeQueueOptions {
  /**
   * Counts only these topics, even if the group does not exist yet. Default: the topics that the
   * group has read or subscribes to.
   */
  readonly topics?: readonly string[] | undefined;
  /**
   * @internal Leaves `pausedTopics` empty, which saves a request and a permission. The caller needs
   * the counts, so the call waits for a slow broker for the whole request timeout.
   */
  readonly onlyCounts?: boolean | undefined;
}

/** The result of `listQueues`. */
export interface QueueListing {
  /** Sorted by group. */
  readonly queues: readonly QueueDescription[];
  /** False if a coordinator was unavailable, so that queues may be missing. */
  readonly complete: boolean;
  /** Why queues or values are missing, in one sentence for each cause. */
  readonly warnings: readonly string[];
}

/**
 * The methods of `Admin` for queues, which are share groups. `deleteGroups` deletes a queue, and
 * the other group methods cover only consumer groups.
 */
export interface QueueAdmin {
  /**
   * Describes every queue that you may describe. It waits only a few seconds for each broker. If a
   * coordinator does not respond, it sets `complete` to false instead of rejecting.
   */
  listQueues(): Promise<QueueListing>;
  /**
   * Returns a queue's workers and counts. Needs Describe on the group and its topics. Rejects with
   * `GROUP_ID_NOT_FOUND` if there is no such share group and no `topics` are given.
   */
  describeQueue(group: string, options?: DescribeQueueOptions): Promise<QueueDescription>;
  /**
   * Stops the delivery of a topic's jobs to a group, which need not exist yet. It resolves once
   * every live broker has applied the pause. Workers finish the jobs that they have fetched. A
   * pause uses no attempts, and does not extend retention. Needs AlterConfigs on the group. Rejects
   * with `UNSUPPORTED_VERSION` on Apache Kafka. After a `TimeoutError`, the pause may be stored.
   */
  pauseQueue(queue: QueueName): Promise<void>;
  /** Ends a pause, if there is one. Rejects on Kafka, or without AlterConfigs on the group. */
  resumeQueue(queue: QueueName): Promise<void>;
  /**
   * Makes every job from the new position on ready, finishes the earlier ones, and forgets all
   * attempts and dead jobs. `{ to: "latest" }` purges the queue. Scheduled jobs and the records of
   * the dead-letter topic stay. It creates a missing group, and rejects with `NON_EMPTY_GROUP`
   * while workers run. Needs Read on the group and its topics.
   */
  resetQueue(group: string, reset: GroupReset, options?: ChangeOptions): Promise<ResetOffset[]>;
  /**
   * Deletes a queue's progress in some topics. Rejects with `NON_EMPTY_GROUP` while workers run.
   * Needs Delete on the group and Read on the topics.
   */
  deleteQueueOffsets(group: string, topics: readonly string[]): Promise<void>;
}
