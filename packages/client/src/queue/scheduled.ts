import {
  coordinatorBatchBytesMax,
  Fifo,
  type Millis,
  randomUuid,
  stringBytesMax,
  utf8Encode,
} from "@sordini/base";
import type { RecordBytes } from "@sordini/records";
import type { alterSchedule } from "@sordini/wire";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { SchedulerRoute } from "../cluster/scheduler-route.ts";
import type { Body, Response } from "../connection/request.ts";
import { errorOf, SordiniError } from "../errors.ts";
import { abortable } from "../retries/waiting.ts";

/** A serialized record. Its bytes must not change until `schedule` has settled. */
export interface RecordToSchedule {
  /** 1 to 255 characters. Only a record with a time, a delay or `cron` replaces another. */
  readonly id: string;
  /** The due time in milliseconds since 1970. It takes precedence over `delayMs`. */
  readonly atMs?: Millis | undefined;
  readonly delayMs?: Millis | undefined;
  readonly deduplicateMs?: Millis | undefined;
  readonly cron?: string | undefined;
  readonly timeZone?: string | undefined;
  /** By default, the broker chooses it at delivery, like the default partitioner. */
  readonly partition?: number | undefined;
  readonly key?: RecordBytes | undefined;
  readonly value: RecordBytes;
  readonly headers?: readonly { readonly key: string; readonly value: RecordBytes }[] | undefined;
}

export interface CallOptions {
  /** Rejects the call at once. A change that has already been sent may still take effect. */
  readonly signal?: AbortSignal | undefined;
  /** Whether the caller has stopped waiting. An unsent change is then dropped without a result. */
  readonly isAbandoned?: (() => boolean) | undefined;
  /** The monotonic time until which the caller waits. The request is retried until then. */
  readonly endMs?: Millis | undefined;
}

type Change = Body<typeof alterSchedule>["changes"][number];
type Result = Response<typeof alterSchedule>["results"][number];

interface Waiting extends CallOptions {
  readonly change: Change;
  readonly sizeBytes: number;
  readonly resolve: (result: Result) => void;
  readonly reject: (reason: unknown) => void;
}

/** The broker stores a request as one batch, and reads all of it to deliver one of its records. */
const requestBytesMax = 64 * 1024;
const changeOverheadBytes = 128;
const waitingBytesMax = 256 * 1024 * 1024;

/**
 * Schedules and cancels the records of one topic (docs/design/queues.md#scheduler). Calls take
 * effect once, in the order in which they were made, and concurrent calls share requests. On Apache
 * Kafka, they reject with UNSUPPORTED_VERSION. After a retriable error, a call may or may not have
 * taken effect.
 */
export class ScheduledRecords {
  readonly #context: LeadersContext;
  readonly #topic: string;
  readonly #route: SchedulerRoute;
  readonly #writerId: string;
  readonly #waiting = new Fifo<Waiting>();
  #waitingBytes = 0;
  #sequence = 0;
  #isSending = false;
  #lastError: SordiniError | null = null;

  constructor(context: LeadersContext, topic: string) {
    this.#context = context;
    this.#topic = topic;
    this.#route = new SchedulerRoute(context, topic);
    this.#writerId = randomUuid(context.runtime.rng);
  }

  get isIdle(): boolean {
    return !this.#isSending;
  }

  /** Why the current request is being retried, or null if it is not. */
  get lastError(): SordiniError | null {
    return this.#lastError;
  }

  /** Schedules a record durably, unless it is a duplicate. */
  async schedule(record: RecordToSchedule, options: CallOptions = {}): Promise<Result> {
    const { id, atMs, delayMs = 0, partition = -1, key = null, value, headers = [] } = record;
    const time = Math.max(0, Math.ceil(atMs ?? delayMs));
    // A value that cannot be encoded would fail the other calls of its request.
    if (!Number.isSafeInteger(time)) throw new RangeError(`Invalid time or delay: ${time} ms`);
    if ((partition | 0) !== partition) throw new RangeError(`Invalid partition: ${partition}`);
    if (headers.some((header) => Buffer.byteLength(header.key) > stringBytesMax)) {
      throw new RangeError(`A delayed job's header name must fit in ${stringBytesMax} bytes`);
    }
    const change = {
      id,
      action: (atMs ?? record.delayMs ?? record.cron) === undefined ? "add" : "schedule",
      deduplicateMs: Math.ceil(record.deduplicateMs ?? 0),
      cron: record.cron ?? "",
      timeZone: record.timeZone ?? "",
      ...(atMs === undefined ? { delayMs: time } : { atMs: time }),
      partition,
      key: bytesOf(key),
      value: bytesOf(value),
      headers: headers.map((header) => ({ key: header.key, value: bytesOf(header.value) })),
    };
    return this.#enqueue(change, options);
  }

  /** Cancels a record. Resolves to true if it was scheduled, and will now never be delivered. */
  async cancel(id: string, options: CallOptions = {}): Promise<boolean> {
    return (await this.#enqueue({ id, action: "cancel" }, options)).isRemoved;
  }

  #enqueue(change: Change, options: CallOptions): Promise<Result> {
    const { signal } = options;
    signal?.throwIfAborted();
    const sizeBytes = sizeOf(change);
    if (sizeBytes > coordinatorBatchBytesMax) {
      throw new SordiniError(
        "MESSAGE_TOO_LARGE",
        `The job takes ${sizeBytes} bytes, but one with an id, a delay or a cron expression may ` +
          `have at most ${coordinatorBatchBytesMax}, whatever the topic allows. Store its ` +
          "content elsewhere and add a reference, or add it without those options.",
        { topic: this.#topic },
      );
    }
    if (this.#waitingBytes >= waitingBytesMax) {
      throw new SordiniError(
        "THROTTLING_QUOTA_EXCEEDED",
        `${this.#waiting.length} delayed jobs with ${this.#waitingBytes} bytes are waiting to be ` +
          "sent. Await the earlier calls before you add more.",
        { topic: this.#topic },
      );
    }
    const { promise, resolve, reject } = Promise.withResolvers<Result>();
    this.#waiting.push({ ...options, change, sizeBytes, resolve, reject });
    this.#waitingBytes += sizeBytes;
    if (!this.#isSending) void this.#sendAll();
    return signal === undefined ? promise : abortable(promise, signal);
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    do {
      // The calls that the previous response has triggered join the next request.
      await new Promise<void>((resolve) => this.#context.runtime.timers.soon(resolve));
      const calls = this.#takeCalls();
      if (calls.length === 0) continue;
      await this.#send(calls).catch((error) => calls.forEach(({ reject }) => reject(error)));
    } while (this.#waiting.length > 0);
    this.#isSending = false;
  }

  #takeCalls(): Waiting[] {
    const calls: Waiting[] = [];
    let bytes = 0;
    for (let next = this.#waiting.first; next !== undefined; next = this.#waiting.first) {
      if (bytes > 0 && bytes + next.sizeBytes > requestBytesMax) break;
      this.#shift();
      if (isAbandoned(next)) continue;
      calls.push(next);
      bytes += next.sizeBytes;
    }
    return calls;
  }

  async #send(calls: readonly Waiting[]): Promise<void> {
    const topic = this.#topic;
    const changes = calls.map(({ change }) => change);
    const request = { topic, writerId: this.#writerId, sequence: this.#sequence++, changes };
    const { runtime, brokers } = this.#context;
    const lastEndMs = Math.max(...calls.map(({ endMs = 0 }) => endMs));
    const retryMs = Math.max(brokers.requestTimeoutMs, lastEndMs - runtime.clock.monotonicMs());
    // Abandoned calls have been rejected already, so no caller sees this error.
    const stopIfAbandoned = (): void => {
      if (calls.every(isAbandoned)) throw new Error("No caller waits for this request");
    };
    const onRetry = (error: SordiniError): void => {
      stopIfAbandoned();
      this.#lastError = error;
    };
    const response = this.#route.alter(request, { retryMs, onRetry, beforeSend: stopIfAbandoned });
    const { results } = await response.finally(() => (this.#lastError = null));
    calls.forEach(({ resolve, reject }, i) => {
      const result = results[i];
      if (result?.errorCode === 0) resolve(result);
      else reject(errorOf(result?.errorCode ?? -1, result?.errorMessage, { topic }));
    });
  }

  #shift(): Waiting {
    const call = this.#waiting.shift() as Waiting;
    this.#waitingBytes -= call.sizeBytes;
    return call;
  }
}

function isAbandoned(call: CallOptions): boolean {
  return call.signal?.aborted === true || call.isAbandoned?.() === true;
}

function bytesOf(bytes: RecordBytes): Uint8Array | null {
  return typeof bytes === "string" ? utf8Encode(bytes) : bytes;
}

function sizeOf({ id, key, value, headers = [] }: Change): number {
  let size = changeOverheadBytes + id.length + (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of headers) size += 2 + header.key.length + (header.value?.length ?? 0);
  return size;
}
