import { randomUuid } from "@sordini/base";
import { jobIdHeader } from "@sordini/model";
import { findPartitionCount } from "../cluster/partition-count.ts";
import { SerializationError, SordiniError, TimeoutError } from "../errors.ts";
import type { Framing } from "../preparation/framing.ts";
import { type AnyRecord, contentOf, copyOf } from "../producer/content.ts";
import { SendTrace } from "../producer/send-trace.ts";
import { forwardedPartitionOf, partitionOriginOf } from "../preparation/record-origin.ts";
import { sendChannel } from "../runtime/channels.ts";
import { Deadline } from "../runtime/deadline.ts";
import type { SendOptions } from "../types/producer.ts";
import type { AddedJob, AddJobOptions, AddJobsOptions, RepeatJobOptions } from "../types/queue.ts";
import { Wait, WaitReporter } from "../retries/wait-reporter.ts";
import { abortable } from "../retries/waiting.ts";
import type { QueueContext } from "./context.ts";
import { toNewJob } from "./job.ts";
import type { CallOptions, ScheduledRecords } from "./scheduled.ts";

export interface DelayedJobsContext extends QueueContext {
  readonly deliveryTimeoutMs: number;
  /** Returns the writer that the client's queues of this topic share. */
  readonly scheduledRecords: () => ScheduledRecords;
}

/** `addMany` waits for its jobs whenever it has serialized this many, or this many bytes. */
const pendingMax = { jobs: 2_000, bytes: 16 << 20 };

const deduplicateMsDefault = 3_600_000;

type JobOptions = AddJobOptions & Partial<Omit<RepeatJobOptions, "id">>;

/**
 * Sends the jobs that have a delay, an id or a cron expression to the scheduler, in call order. It
 * serializes and traces them as a producer would.
 */
export class DelayedJobs {
  readonly #context: DelayedJobsContext;
  #scheduled: ScheduledRecords | null = null;
  readonly #closed = new AbortController();
  /** A pending lookup of the schemas or the topic. Every call awaits it, to keep its order. */
  #preparing: Promise<void> | null = null;
  #framing: Framing | null = null;
  #pendingBytes = 0;

  constructor(context: DelayedJobsContext) {
    this.#context = context;
  }

  async add(record: AnyRecord, options: JobOptions): Promise<AddedJob> {
    const { runtime, topic, preparations, metadata } = this.#context;
    const { id = randomUuid(runtime.rng), delayMs, at, cron, timeZone, signal } = options;
    const hasId = options.id !== undefined;
    const { deduplicateMs = hasId ? deduplicateMsDefault : 0 } = options;
    const content = copyOf(contentOf(topic, toNewJob(topic, record)));
    if (record.timestampMs !== undefined && !("offset" in record)) {
      throw new SerializationError(
        "A job with a delay or an id gets its timestampMs at delivery, so omit it",
      );
    }
    if (content.headers?.some(({ key }) => typeof key !== "string")) {
      throw new SerializationError("The header names of a scheduled job must be valid UTF-8");
    }
    const timing = { delayMs, atMs: at?.getTime(), cron, timeZone };
    const target = { ...timing, id, deduplicateMs, partition: record.partition };
    const origin = partitionOriginOf(record);
    const event = { topic: topic.name, record, transactionalId: null };
    const trace = sendChannel.hasSubscribers ? new SendTrace(event) : null;
    const sizeBytes = (content.key?.length ?? 0) + (content.value?.length ?? 0);
    this.#pendingBytes += sizeBytes;
    try {
      const framing = (this.#framing ??= preparations.framingOf(topic));
      if (framing?.isReady === false) this.#preparing ??= this.#holdCalls(this.#prepare(framing));
      if (origin && !metadata.topic(topic.name)) this.#preparing = this.#holdCalls(this.#lookUp());
      const { isDuplicate } = await this.#call((scheduled, call) => {
        // The ticks of a repeating job do not belong to the trace of the call that has created it.
        const traced = trace && cron === undefined ? trace.withAddedHeaders(content) : content;
        const { key, value, headers: framed } = framing?.apply(traced) ?? traced;
        const headers = (framed ?? []).map((header) => ({ ...header, key: header.key as string }));
        headers.push({ key: jobIdHeader, value: id });
        const partitionCount = origin && metadata.topic(topic.name)?.partitions.length;
        const partition = origin
          ? forwardedPartitionOf(origin, { key, partitionCount })
          : target.partition;
        const job = { ...target, partition, key, value, headers };
        return scheduled.schedule(job, { ...call, signal });
      });
      trace?.end({});
      return { id, isDuplicate };
    } catch (error) {
      trace?.end({ error });
      throw error;
    } finally {
      this.#pendingBytes -= sizeBytes;
    }
  }

  async addMany(records: Iterable<AnyRecord>, options: AddJobsOptions): Promise<AddedJob[]> {
    const added: AddedJob[] = [];
    const pending: Promise<AddedJob>[] = [];
    try {
      for (const record of records) {
        pending.push(this.add(record, options));
        if (pending.length < pendingMax.jobs && this.#pendingBytes < pendingMax.bytes) continue;
        added.push(...(await Promise.all(pending.splice(0))));
      }
    } finally {
      added.push(...(await Promise.all(pending)));
    }
    return added;
  }

  cancel(id: string, { signal }: SendOptions): Promise<boolean> {
    return this.#call((scheduled, call) => scheduled.cancel(id, { ...call, signal }));
  }

  /** Fails the calls that are still pending. */
  close(): void {
    this.#closed.abort(new SordiniError("CLIENT_CLOSED", "The queue is closed"));
  }

  /** Runs a call after the serdes are prepared, within the deadline that a send has. */
  async #call<T>(send: (to: ScheduledRecords, call: CallOptions) => Promise<T>): Promise<T> {
    const { runtime, deliveryTimeoutMs, scheduledRecords, topic } = this.#context;
    const { signal } = this.#closed;
    const scheduled = (this.#scheduled ??= scheduledRecords());
    let isExpired = false;
    const isAbandoned = (): boolean => isExpired || signal.aborted;
    const endMs = runtime.clock.monotonicMs() + deliveryTimeoutMs;
    const start = (): Promise<T> => send(scheduled, { isAbandoned, endMs });
    const result = this.#preparing === null ? start() : this.#preparing.then(start);
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const deadline = new Deadline(runtime, deliveryTimeoutMs, () => {
      isExpired = true;
      const cause = scheduled.lastError ?? undefined;
      const reason = cause === undefined ? "" : `: ${cause.message}`;
      const message = `Not acknowledged within ${deliveryTimeoutMs} ms${reason}`;
      reject(new TimeoutError(message, { topic: topic.name, cause }));
    });
    result.then(resolve, reject);
    return abortable(promise, signal).finally(() => deadline.cancel());
  }

  #prepare(framing: Framing): Promise<void> {
    const { runtime, deliveryTimeoutMs } = this.#context;
    const { signal } = this.#closed;
    const wait = new Wait(runtime.clock);
    const times = { timeoutMs: deliveryTimeoutMs, sinceMs: wait.sinceMs };
    const prepared = framing.prepare({ runtime, wait, signal, ...times });
    return new WaitReporter(runtime).during(wait, prepared);
  }

  /** Caches the topic's metadata, after whatever the earlier calls are waiting for. */
  async #lookUp(): Promise<void> {
    const { metadata, deliveryTimeoutMs, topic } = this.#context;
    await this.#preparing;
    const lookup = { metadata, timeoutMs: deliveryTimeoutMs, signal: this.#closed.signal };
    await findPartitionCount(lookup, topic.name);
  }

  /** Returns `preparing`, and stops later calls from waiting for it once it has settled. */
  #holdCalls(preparing: Promise<void>): Promise<void> {
    // The waiting calls resume directly after this callback, so no new call can overtake them. They
    // also receive any error.
    const clear = (): void => {
      if (this.#preparing === preparing) this.#preparing = null;
    };
    preparing.then(clear, clear);
    return preparing;
  }
}
