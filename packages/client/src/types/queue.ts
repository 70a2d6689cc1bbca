import type { ConsumedRecord } from "./consumer.ts";
import type { FailedAttempt, Handler, RetryOptions } from "./group.ts";
import type { JobPage, JobPageOptions, JobRef, JobState } from "./jobs.ts";
import type { BatchingOptions, CloseOptions, RecordToSend, SendOptions } from "./producer.ts";
import type { ReceivedKey, ReceivedValue, SentValue, Topic } from "./topic.ts";
import type { Probe } from "./probe.ts";

/** Options for `client.queue()`. */
export interface QueueOptions {
  /**
   * The share group (KIP-932) of the workers. Each group gets every job of the topic. The attempts
   * and the dead-letter topic belong to the group, so `run` refuses to change those of another
   * topic's queue. Default: the topic's name followed by `.queue`.
   */
  readonly group?: string | undefined;
  /** Options such as `compression`. Only `deliveryTimeoutMs` also applies to delayed jobs. */
  readonly producer?: BatchingOptions | undefined;
}

/** The record that a queue's handler receives. */
export interface Job<T extends Topic = string>
  extends ConsumedRecord<ReceivedKey<T>, ReceivedValue<T>> {
  /**
   * The id that `add` has returned. It is the same in every attempt, in the lists, and after a dead
   * job's retry or redrive. Each tick of a repeating job has its own, as in `digest@1767250800000`.
   */
  readonly id: string;
  /** When this tick of a repeating job was due, in milliseconds since 1970. Null for other jobs. */
  readonly tickMs: number | null;
  /**
   * The value. Reading it can throw `SerializationError`. Unless the serde's schema allows null,
   * `add` refuses null, and such a record from another producer becomes a dead letter.
   */
  readonly value: ReceivedValue<T>;
}

/** Options for `queue.addMany()`. Delays need Sordini. On Kafka they fail with an error. */
export interface AddJobsOptions extends SendOptions {
  /** How long to wait before the job is appended to its topic. */
  readonly delayMs?: number | undefined;
  /** When to append the job to its topic, as an alternative to `delayMs`. It is never early. */
  readonly at?: Date | undefined;
}

/** Options for `queue.add()`. */
export interface AddJobOptions extends AddJobsOptions {
  /**
   * Identifies the job within its topic, and becomes its header `sordini.job.id`. A further job
   * with this id is dropped as a duplicate, except that one with `delayMs` or `at` replaces a job
   * that is still scheduled. 1 to 255 characters, and not of the form `0:17`. Needs Sordini.
   */
  readonly id?: string | undefined;
  /**
   * How long `id` is remembered after the job was due, up to 365 days. 0 turns deduplication off
   * for this job. Default: one hour.
   */
  readonly deduplicateMs?: number | undefined;
}

/** Options for `queue.repeat()`. */
export interface RepeatJobOptions extends SendOptions {
  /** Identifies the job within its topic, for `cancel` and for later calls of `repeat`. */
  readonly id: string;
  /** A cron expression of five fields, such as `0 7 * * MON-FRI`, or of six with seconds first. */
  readonly cron: string;
  /** The IANA time zone of `cron`, such as `Europe/Berlin`. Default: UTC. */
  readonly timeZone?: string | undefined;
}

/** The result of adding a job. */
export interface AddedJob {
  /** The given id. Without one, it is random for a delayed job, and else `partition:offset`. */
  readonly id: string;
  /** True if nothing was added, because an earlier job has the same id. */
  readonly isDuplicate: boolean;
}

/** Allows at most `max` jobs to start in any period of `durationMs`. */
export interface RateLimit {
  /** The number of starts, including retries. */
  readonly max: number;
  /** The length of the period, which is at most 24 hours. */
  readonly durationMs: number;
}

/** Options for `queue.run()`. */
export interface QueueRunOptions {
  /** The maximum number of jobs that this worker runs at the same time. Default: 1. */
  readonly concurrency?: number;
  /**
   * Limits how often this worker starts a job. Each call of `run` has its own limit, and leaves the
   * other jobs in the queue. Default: no limit.
   */
  readonly rateLimit?: RateLimit | undefined;
  /**
   * Limits how often all workers of the queue together start a job, also while workers come and go.
   * Give each the same value, and keep their clocks synchronized. The workers take turns, and the
   * starts are evenly spaced, at 93% of the limit. The first job waits for about two seconds, and
   * then for up to one such space. Default: no limit.
   *
   * @beta
   */
  readonly totalRateLimit?: RateLimit | undefined;
  /**
   * How to retry a failed job. A job that waits for its retry holds neither a slot nor a lock.
   * `attempts` is at most 1,000, and a backoff at most 12 hours. Default: 5 attempts, with a
   * backoff of [2_000, 60_000]. Kafka retries at once, so there `backoffMs` must be omitted or 0.
   */
  readonly retry?: RetryOptions;
  /**
   * The topic for jobs that fail their last attempt. It is created if it is missing. Dead letters
   * have the same headers as those of `consumer.run`. Default: the one that this queue used before,
   * or else the group followed by `.dlq`. If the brokers demand a prefix, as Kafka's demand `dlq.`,
   * it is that prefix followed by the group.
   */
  readonly deadLetter?: Topic;
  /**
   * The time limit of one attempt. After that, the job's `signal` is aborted, its slot is freed,
   * and the attempt fails with `PROCESSING_TIMED_OUT`. Default: 5 minutes.
   */
  readonly maxProcessingMs?: number;
  /**
   * Called with each error of a job, before the job is retried or dead-lettered. Use it for
   * logging. It is awaited for up to `maxProcessingMs`, and an exception from it ends `run`.
   */
  readonly onError?: (error: unknown, failed: FailedAttempt) => unknown;
  /** Aborting this signal stops `run` as `close` does, but makes it reject with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

/** The number of a queue's jobs in each state. Kafka reports all unfinished jobs as `ready`. */
export interface JobCounts {
  /** The jobs that wait for a worker. */
  readonly ready: number;
  /** The jobs that workers have acquired. */
  readonly active: number;
  /** The failed jobs that wait for the end of their backoff. */
  readonly retrying: number;
  /** The delayed jobs that have not been appended to the topic yet. */
  readonly scheduled: number;
  /** The jobs that have failed for good, and have not been retried, removed or redriven. */
  readonly dead: number;
  /** The unfinished jobs that retention or a deletion has removed since the last reset. */
  readonly expired: number;
}

/**
 * A durable job queue on a topic. Any number of workers share its jobs, in no particular order. A
 * job is delivered until it succeeds or becomes a dead letter, so it can run more than once. Every
 * method that adds or cancels jobs rejects like `add`, and those that read or change them like
 * `JobAdmin`.
 */
export interface Queue<T extends Topic = string> extends AsyncDisposable {
  /** The share group, which tells this queue from others on the same topic. */
  readonly group: string;
  /** The overdue ticks that this object's workers have finished without a run. See `repeat`. */
  readonly skippedTicks: number;

  /**
   * Adds a job, and resolves once it is stored durably. Concurrent calls share requests. Rejects
   * like `Producer.send`. A job with a delay or an id rejects with `MESSAGE_TOO_LARGE` above
   * 10 MiB, and with `UNSUPPORTED_VERSION` on Kafka.
   *
   * @example await jobs.add({ value: { to: "ada" } }, { id: "remind-7", delayMs: 60_000 });
   */
  add(
    job: RecordToSend<T> & { readonly value: SentValue<T> },
    options?: AddJobOptions,
  ): Promise<AddedJob>;

  /** Adds several jobs. Rejects with the first failure, in which case some may be stored. */
  addMany(
    jobs: Iterable<RecordToSend<T> & { readonly value: SentValue<T> }>,
    options?: AddJobsOptions,
  ): Promise<AddedJob[]>;

  /**
   * Makes the cluster add a job at each tick of a cron expression, until `cancel(id)`. Every
   * instance of an application may call it at its start: a further call replaces the job's content
   * and expression, and neither adds nor skips a tick if the expression is the same. The ticks that
   * an outage of the cluster has missed become one job. A worker that finds several overdue ticks
   * runs the first, and counts the others in `skippedTicks`. Needs Sordini.
   *
   * Creating, changing or cancelling a repeating job needs Write and AlterConfigs on the topic, or
   * rejects with `TOPIC_AUTHORIZATION_FAILED`. A call that changes nothing needs only Write. An
   * invalid expression rejects with `INVALID_CONFIG`.
   *
   * @example await jobs.repeat({ value: "digest" }, { id: "digest", cron: "0 7 * * *" });
   */
  repeat(
    job: RecordToSend<T> & { readonly value: SentValue<T> },
    options: RepeatJobOptions,
  ): Promise<void>;

  /** Cancels a delayed or repeating job. Resolves to false if none with this id is scheduled. */
  cancel(id: string, options?: SendOptions): Promise<boolean>;

  /**
   * Runs a worker until the queue or the client is closed. Returning from the handler finishes the
   * job, and throwing fails the attempt. Locks are renewed automatically. The handler's `signal` is
   * aborted if the job times out or its lock is lost. A later return still finishes the job, unless
   * the handler has read its `signal`.
   *
   * A new group starts at the oldest job and reads only committed records. `run` sets the group's
   * configs accordingly, and rejects if it may not. It also rejects after any other fatal error
   * (see `isFatal`). Unfinished jobs delay a `retention.ms` that has been set only once a user with
   * AlterConfigs on the topic has allowed that. Until then, `run` warns.
   */
  run(handler: Handler<Job<T>>, options?: QueueRunOptions): Promise<void>;

  /**
   * Returns the state of this object's workers, without a request. It is not ready without a `run`.
   * A job that exceeds `maxProcessingMs` only fails its attempt, so its worker stays alive.
   */
  probe(): Probe;

  /**
   * Counts the jobs, as of a fraction of a second ago. Rejects if a count is still unavailable
   * after `requestTimeoutMs`.
   */
  counts(options?: SendOptions): Promise<JobCounts>;

  /**
   * Lists the jobs in one state, a page at a time. This method and the next four need Sordini.
   * `JobAdmin` has their permissions.
   *
   * @example const { jobs, cursor } = await queue.list("dead", { limit: 50 });
   */
  list(
    state: JobState,
    options?: JobPageOptions,
  ): Promise<JobPage<ReceivedKey<T>, ReceivedValue<T>>>;

  /** Makes a dead job ready, with all its attempts. Resolves to false if it is no longer dead. */
  retry(job: JobRef): Promise<boolean>;

  /** Retries every dead job once, and resolves to their number. */
  retryAll(): Promise<number>;

  /** Makes a scheduled or retrying job ready now. Resolves to false for any other job. */
  promote(job: JobRef): Promise<boolean>;

  /**
   * Removes a job, so that it never runs. Resolves to false if it is active or gone, or if it was
   * listed as scheduled and no longer is. Its id finds it in any state.
   */
  remove(job: JobRef): Promise<boolean>;

  /**
   * Pauses the queue for all of its workers, until `resume`. Running jobs finish, and `add` still
   * works. Needs Sordini. `QueueAdmin.pauseQueue` has the permissions and the errors.
   */
  pause(): Promise<void>;

  /** Ends a pause, so that waiting workers get jobs at once. Does nothing if there is none. */
  resume(): Promise<void>;

  /**
   * Stops taking jobs, waits up to `timeoutMs` for the running ones, and stores their results. Jobs
   * that are still running then return to the queue. Rejects only for an invalid option.
   */
  close(options?: CloseOptions): Promise<void>;
}
