import { type Failure, failure, isFailure, isRetriable, within } from "@sordini/base";
import { internalTimeoutMs, type ReadableReplica } from "@sordini/broker/feature";
import type { Job, JobContent } from "@sordini/coordinators/scheduler";
import type { TopicImage } from "@sordini/metadata";
import { BatchBuilder, defaultPartitionOf } from "@sordini/records";
import { readJobs } from "./read-jobs.ts";
import { RecordRules } from "./record-rules.ts";
import type { DeliveryOptions } from "./types.ts";
import type { WaitingJobs } from "./waiting-jobs.ts";

export interface JobSenderOptions extends DeliveryOptions {
  /** The partition of `__scheduled_records` that stores the contents of the jobs. */
  readonly source: ReadableReplica;
  readonly waiting: WaitingJobs;
  /** Returns false once the job has been replaced, or the shard has stopped. */
  readonly isWanted: (job: Job) => boolean;
  /** Called when the appends to a partition have ended, with the jobs that have committed. */
  readonly onAppended: (jobs: readonly Job[]) => void;
}

interface LoadedJob {
  readonly job: Job;
  readonly content: JobContent;
}

interface Destination {
  readonly topic: TopicImage;
  readonly partition: number;
  readonly bytesMax: number;
}

/** How long a round waits for its appends. Slower ones continue in the background. */
const appendWaitMs = 20;
const missing = failure("CORRUPT_MESSAGE", "The record is missing from the scheduler's log");

/**
 * Appends claimed jobs to their topic. It passes the jobs that have committed to `onAppended`, and
 * returns the others to `waiting`, unless they are no longer wanted.
 */
export class JobSender {
  readonly #options: JobSenderOptions;
  #lastPartition = -1;

  constructor(options: JobSenderOptions) {
    this.#options = options;
  }

  /** Reads the jobs, which must be in order, and starts one append for each of their partitions. */
  async send(topic: TopicImage, jobs: readonly Job[]): Promise<void> {
    const { view, clock, source, waiting, isWanted } = this.#options;
    const contents = await readJobs(source, jobs.filter(isWanted));
    const rules = new RecordRules(view, topic);
    const nowMs = clock.monotonicMs();
    const keylessPartition = this.#choosePartition(topic);
    const byPartition = new Map<number, LoadedJob[]>();
    for (const job of jobs.filter(isWanted)) {
      const read = contents.get(job.offset) ?? missing;
      const content = isFailure<JobContent>(read) ? read : (rules.check(read) ?? read);
      if (isFailure<JobContent>(content)) {
        this.#refuse(topic, job, content);
        continue;
      }
      const partition = requiredPartitionOf(content, topic) ?? keylessPartition;
      if (!waiting.admits(partition, job, nowMs)) waiting.add(partition, job);
      else if (byPartition.has(partition)) byPartition.get(partition)?.push({ job, content });
      else byPartition.set(partition, [{ job, content }]);
    }
    const appends = [...byPartition].map(([partition, loaded]) =>
      this.#appendAll({ topic, partition, bytesMax: rules.batchBytesMax }, loaded),
    );
    // A rejection is a bug. It stays unhandled, so that it is noticed even after the wait has
    // ended.
    const done = Promise.withResolvers<unknown>();
    void Promise.all(appends).then(done.resolve);
    await within(this.#options, done.promise, appendWaitMs);
  }

  /** Chooses the partition for this round's records without a key, preferably a healthy one. */
  #choosePartition({ partitions }: TopicImage): number {
    let partition = this.#lastPartition;
    for (let i = 0; i <= partitions.size; i++) {
      partition = (partition + 1) % partitions.size;
      const hasLeader = (partitions.get(partition)?.leader ?? -1) >= 0;
      if (hasLeader && this.#options.waiting.isIdle(partition)) break;
    }
    this.#lastPartition = partition;
    return partition;
  }

  /** Appends the jobs in order. After a retriable error, the remaining ones return to `waiting`. */
  async #appendAll(destination: Destination, loaded: readonly LoadedJob[]): Promise<void> {
    const { clock, waiting, inFlightBytes, isWanted, onAppended } = this.#options;
    const { topic, partition } = destination;
    const bytes = loaded.reduce((sum, { job }) => sum + job.sizeBytes, 0);
    inFlightBytes.acquire(topic.topicId, bytes);
    waiting.onAppendStarted(partition);
    const delivered: Job[] = [];
    let rest = loaded;
    let countMax = loaded.length;
    while (rest.length > 0) {
      const { jobs, error } = await this.#appendBatch(destination, rest.slice(0, countMax));
      if (error === null) delivered.push(...jobs);
      else if (isRetriable(error.error)) {
        this.#warn(topic, error);
        break;
      } else if (jobs.length > 1) {
        // Sending the records singly keeps one that is refused from blocking the others.
        countMax = 1;
        rest = rest.filter(({ job }) => isWanted(job));
        continue;
      } else for (const job of jobs.filter(isWanted)) this.#refuse(topic, job, error);
      rest = rest.slice(jobs.length).filter(({ job }) => isWanted(job));
    }
    for (const { job } of rest) if (isWanted(job)) waiting.add(partition, job);
    waiting.onAppendEnded(partition, { hasFailed: rest.length > 0, nowMs: clock.monotonicMs() });
    inFlightBytes.release(topic.topicId, bytes);
    onAppended(delivered);
  }

  /** Appends as many of the jobs as fit in one batch, which is at least one. */
  async #appendBatch({ topic, partition, bytesMax }: Destination, loaded: readonly LoadedJob[]) {
    const { clock, crc32c, leaders } = this.#options;
    const builder = new BatchBuilder({ bytesMax });
    const timestamp = Math.floor(clock.wallMs());
    const jobs: Job[] = [];
    for (const { job, content } of loaded) {
      if (!builder.append(content, timestamp)) break;
      jobs.push(job);
    }
    const ref = { topicId: topic.topicId, partition };
    return { jobs, error: await leaders.append(ref, builder.build({ crc32c }), internalTimeoutMs) };
  }

  #refuse(topic: TopicImage, job: Job, reason: Failure): void {
    this.#options.waiting.addRefused(job, this.#options.clock.monotonicMs());
    this.#warn(topic, reason, job.id);
  }

  #warn({ name }: TopicImage, { error, message }: Failure, id?: string): void {
    this.#options.warnings.report(error, {
      logMessage: "Scheduled records cannot be delivered yet, and will be retried",
      fields: { topic: name, id, error, reason: message },
    });
  }
}

function requiredPartitionOf({ partition, key }: JobContent, topic: TopicImage): number | null {
  if (partition >= 0) return partition;
  return key === null ? null : defaultPartitionOf(key, topic.partitions.size);
}
