import type { TopicQueues } from "@sordini/model";
import type { RecordHeaders } from "./consumer.ts";

/** The states by which jobs are listed. `JobCounts` describes them. */
export type JobState = "ready" | "active" | "retrying" | "scheduled" | "dead";

/** Identifies a queue: the jobs of one topic, as one share group sees them. */
export interface QueueName {
  readonly group: string;
  readonly topic: string;
}

/** Why a job has failed. */
export interface JobError {
  readonly name: string;
  readonly message: string;
  /** The stack trace, followed by those of the error's causes, or null if it is unknown. */
  readonly stack: string | null;
}

/** A job in a list. A field is null if it does not apply to the job's state. */
export interface ListedJob<Key = Uint8Array, Value = Uint8Array> {
  /** The id that `add` has returned and the handler sees. It is the same in every state. */
  readonly id: string;
  /** When this tick of a repeating job was due. */
  readonly tickMs: number | null;
  /** An opaque value by which `retry`, `promote` and `remove` find this entry without a search. */
  readonly handle: string;
  readonly state: JobState;
  /** The job's partition in the queue's topic. A scheduled job has none yet. */
  readonly partition: number | null;
  /** The job's offset in the queue's topic. */
  readonly offset: number | null;
  /** The key. Reading it throws `SerializationError` if it cannot be deserialized. */
  readonly key: Key | null;
  /** The value. Reading it can throw, like `key`. */
  readonly value: Value | null;
  /** The job's own headers, without those that describe a failure. */
  readonly headers: RecordHeaders;
  /** The size of the key and the value. */
  readonly sizeBytes: number;
  /** True if the key and the value are null because they exceed 1 MiB or were not kept. */
  readonly isOmitted: boolean;
  /** The timestamp of the job's record. All times are in milliseconds since 1970. */
  readonly timestampMs: number | null;
  /** The attempts that the job has used, including a running one. */
  readonly attempts: number;
  /** When a scheduled or retrying job becomes ready. */
  readonly dueAtMs: number | null;
  /** When the job's dead letter was written. */
  readonly failedAtMs: number | null;
  /** The cron expression of a repeating job. */
  readonly cron: string | null;
  /** The time zone of `cron`. */
  readonly timeZone: string | null;
  /** The member id of the worker that holds an active job. */
  readonly worker: string | null;
  /** The error of a dead job, or the last error of a retrying job if the broker still has it. */
  readonly error: JobError | null;
}

/**
 * A job or its id. Prefer a listed job, because an id needs a search through the queue, and can
 * name a job of a new topic with the same name. An id that several jobs have is refused with
 * `INVALID_REQUEST`, whose message has a name for each, such as `@0:17` for partition 0, offset 17.
 */
export type JobRef = string | { readonly id: string; readonly handle?: string | undefined };

/** Selects a page of jobs. */
export interface JobPageOptions {
  /** The maximum number of jobs, from 1 to 1,000. Default: 50. */
  readonly limit?: number | undefined;
  /** The `cursor` of the previous page. Default: the first page. */
  readonly cursor?: string | null | undefined;
}

/** Options for `listJobs`. */
export interface ListJobsOptions extends JobPageOptions {
  readonly state: JobState;
  /** Lists only the jobs with this id, up to `limit` and in a single page. */
  readonly id?: string | undefined;
}

/** Scheduled jobs are sorted by due time, and all others by partition and then oldest first. */
export interface JobPage<Key = Uint8Array, Value = Uint8Array> {
  /** A page ends early at about 1 MiB, so only `cursor` tells whether it is the last. */
  readonly jobs: readonly ListedJob<Key, Value>[];
  /** Continues the list, even after a failover. It is null on the last page. */
  readonly cursor: string | null;
}

/**
 * The job that a dead letter names. `partition` and `offset` are in the queue's topic.
 * @internal
 */
export interface DeadJob {
  readonly queue: QueueName;
  readonly id: string;
  readonly handle: string;
  readonly partition: number;
  readonly offset: number;
}

/** @internal Covers the 1,024 offsets around a dead letter, from a multiple of 1,024. */
export interface HandledJobs {
  /** The offsets of the letters whose jobs have been retried or removed, even before a reset. */
  readonly letterOffsets: readonly number[];
}

/**
 * The methods of `Admin` for single jobs. They work without a worker, and need Sordini. A change
 * resolves to true once it is durable, and to false if the job is not in a state that allows it,
 * for example because it has finished or the change has already been made. Every method rejects
 * like any `Admin` call, and a change also with `INVALID_REQUEST` if several jobs have the id.
 */
export interface JobAdmin {
  /**
   * Lists the jobs in one state. Needs Describe on the group and Read on the topic, and for dead
   * jobs also Read on the dead-letter topic.
   */
  listJobs(queue: QueueName, options: ListJobsOptions): Promise<JobPage>;
  /**
   * Makes a dead job ready, with all its attempts. A later redrive skips its dead letter. Needs
   * Read on the group, and Read and Write on the topic. Rejects with `INVALID_RECORD_STATE` if the
   * job's content is gone.
   */
  retryJob(queue: QueueName, job: JobRef): Promise<boolean>;
  /**
   * Calls `retryJob` once for each dead job, and resolves to the number that it has retried. If a
   * job cannot be retried because its content is gone, it rejects after retrying the others.
   */
  retryAllJobs(queue: QueueName): Promise<number>;
  /**
   * Makes a scheduled or retrying job ready now. A scheduled job needs Write on the topic, and
   * also AlterConfigs if it repeats. Any other needs Read on the group and the topic.
   */
  promoteJob(queue: QueueName, job: JobRef): Promise<boolean>;
  /** Removes a job that is not active, so that it never runs. Needs the ACLs of `promoteJob`. */
  removeJob(queue: QueueName, job: JobRef): Promise<boolean>;
  /** @internal Tells `redrive` which dead letters to skip. Needs Read on the dead-letter topic. */
  listHandledJobs(near: Pick<DeadJob, "queue" | "handle">): Promise<HandledJobs>;
  /** @internal Serves `sordini topic describe`. Needs DescribeConfigs on the topic. */
  describeTopicQueues(topic: string): Promise<TopicQueues>;
}
