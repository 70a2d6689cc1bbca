import { randomUuid } from "@sordini/base";
import { SerializationError, SordiniError } from "../errors.ts";
import type { Framing } from "../preparation/framing.ts";
import { type AnyRecord, contentOf, copyOf } from "../producer/content.ts";
import { SendTrace } from "../producer/send-trace.ts";
import { sendChannel } from "../runtime/channels.ts";
import type { SendOptions } from "../types/producer.ts";
import type { AddedJob, AddJobOptions, AddJobsOptions } from "../types/queue.ts";
import { Wait, WaitReporter } from "../wait-reporter.ts";
import type { QueueContext } from "./context.ts";
import { ScheduledRecords } from "./scheduled.ts";

/** `addMany` waits for its jobs whenever it has serialized this many, or this many bytes. */
const pendingMax = { jobs: 2_000, bytes: 16 << 20 };

/** Serializes and traces delayed jobs as a producer would, and schedules them in call order. */
export class DelayedJobs {
  readonly #context: QueueContext;
  readonly #scheduled: ScheduledRecords;
  readonly #closed = new AbortController();
  /** The pending preparation of the serdes. Every call awaits it, which keeps calls in order. */
  #preparing: Promise<void> | null = null;
  #framing: Framing | null = null;
  #pendingBytes = 0;

  constructor(context: QueueContext) {
    this.#context = context;
    const { signal } = this.#closed;
    this.#scheduled = new ScheduledRecords({ ...context, signal }, context.topic.name);
  }

  async add(record: AnyRecord, options: AddJobOptions): Promise<AddedJob> {
    const { runtime, topic, preparations } = this.#context;
    const { id = randomUuid(runtime.rng), delayMs, at, signal } = options;
    const content = copyOf(contentOf(topic, record));
    if (record.timestampMs !== undefined && !("offset" in record)) {
      throw new SerializationError("A delayed job gets its timestampMs at delivery, so omit it");
    }
    if (content.headers?.some(({ key }) => typeof key !== "string")) {
      throw new SerializationError("The header names of a delayed job must be valid UTF-8");
    }
    const target = { id, delayMs, atMs: at?.getTime(), partition: record.partition };
    const event = { topic: topic.name, record, transactionalId: null };
    const trace = sendChannel.hasSubscribers ? new SendTrace(event) : null;
    const sizeBytes = (content.key?.length ?? 0) + (content.value?.length ?? 0);
    this.#pendingBytes += sizeBytes;
    try {
      const framing = (this.#framing ??= preparations.framingOf(topic));
      if (framing?.isReady === false) this.#preparing ??= this.#prepare(framing);
      if (this.#preparing !== null) await this.#preparing;
      const traced = trace?.withAddedHeaders(content) ?? content;
      const { key, value, headers: framed } = framing?.apply(traced) ?? traced;
      const headers = framed?.map((header) => ({ ...header, key: header.key as string }));
      await this.#scheduled.schedule({ ...target, key, value, headers }, { signal });
      trace?.end({});
      return { id };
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

  async cancel(id: string, options: SendOptions): Promise<boolean> {
    if (this.#preparing !== null) await this.#preparing;
    return this.#scheduled.cancel(id, options);
  }

  /** Fails the calls that are still pending. */
  close(): void {
    this.#closed.abort(new SordiniError("CLIENT_CLOSED", "The queue is closed"));
  }

  #prepare(framing: Framing): Promise<void> {
    const { runtime, brokers, onWaiting } = this.#context;
    const { signal } = this.#closed;
    const wait = new Wait(runtime.clock);
    const times = { timeoutMs: brokers.requestTimeoutMs, sinceMs: wait.sinceMs };
    const prepared = framing.prepare({ runtime, wait, signal, ...times });
    const preparing = new WaitReporter(runtime, onWaiting).during(wait, prepared);
    // The waiting calls resume directly after this callback, so no new call can overtake them. They
    // also receive any error.
    const clear = () => (this.#preparing = null);
    preparing.then(clear, clear);
    return preparing;
  }
}
