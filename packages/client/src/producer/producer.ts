import { AsyncResource } from "node:async_hooks";
import type { Clock } from "@sordini/base";
import type { SordiniError } from "../errors.ts";
import { checkIterable, closeTimeoutMs, invalid, formatValue } from "../options/options.ts";
import type { Framing } from "../preparation/framing.ts";
import type { Preparations } from "../preparation/preparations.ts";
import { copyOfOrigin, partitionOriginOf } from "../preparation/record-origin.ts";
import { sendChannel } from "../runtime/channels.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type {
  CloseOptions,
  OnDelivery,
  Producer,
  RecordFor,
  RecordMetadata,
  SendOptions,
} from "../types/producer.ts";
import type { Topic } from "../types/topic.ts";
import { abortable, rejected, withinDeadline } from "../retries/waiting.ts";
import {
  type Accumulator,
  closeTimedOut,
  producerClosed,
  type SerializedRecord,
} from "./accumulator.ts";
import {
  type AnyRecord,
  contentOf,
  copyOf,
  nameOf,
  timestampOf,
  waitingBytesOf,
} from "./content.ts";
import { waitingMany } from "./many-sends.ts";
import { Owner, type OwnSettings } from "./owner.ts";
import { SendTrace } from "./send-trace.ts";
import type { TopicEntry } from "./topic-entry.ts";

export interface ProducerContext {
  readonly runtime: Runtime;
  readonly accumulator: Accumulator;
  readonly preparations: Preparations;
  readonly settings: OwnSettings & { readonly transactionalId?: string };
  /** False for Streams, and for an exactly-once `run`, whose handlers publish their own sends. */
  readonly tracesSends: boolean;
}

/**
 * Implements `Producer`. It serializes records and hands them to an `Accumulator`, which it may
 * share. It holds no resources, and the client refers to it only while it has records pending.
 */
export class RecordProducer implements Producer {
  readonly #context: ProducerContext;
  readonly #clock: Clock;
  readonly #accumulator: Accumulator;
  readonly #owner: Owner;
  #isClosed = false;

  constructor(context: ProducerContext) {
    this.#context = context;
    this.#clock = context.runtime.clock;
    this.#accumulator = context.accumulator;
    this.#owner = new Owner(context.settings, context.accumulator.busyOwners);
  }

  get bufferedBytes(): number {
    return this.#owner.bufferedBytes;
  }

  send<const T extends Topic>(
    topic: T,
    record: RecordFor<T>,
    options?: SendOptions,
  ): Promise<RecordMetadata> {
    let trace: SendTrace | null = null;
    try {
      const signal = signalOf(options);
      const entry = this.#entryOf(topic);
      signal?.throwIfAborted();
      const framing = this.#context.preparations.framingOf(topic);
      const serialized = this.#serialize(topic, record, framing);
      trace = serialized.trace;
      const delivered = this.#accumulator.canTake(entry, framing)
        ? this.#accumulator.put(entry, serialized).addAwaited()
        : this.#sendLater(entry, serialized, signal);
      const sent = trace === null ? delivered : trace.endAfter(delivered);
      return signal === undefined ? sent : abortable(sent, signal);
    } catch (error) {
      trace?.end({ error });
      return rejected(error);
    }
  }

  async sendMany<const T extends Topic>(
    topic: T,
    records: Iterable<RecordFor<T>>,
    options?: SendOptions,
  ): Promise<RecordMetadata[]> {
    const signal = signalOf(options);
    checkIterable(records, "records");
    const entry = this.#entryOf(topic);
    if (Array.isArray(records) && records.length === 0) return [];
    const framing = this.#context.preparations.framingOf(topic);
    const append = (record: RecordFor<T>, onDelivery: OnDelivery, sinceMs: number): void => {
      this.#append(entry, this.#serialize(topic, record, framing), { onDelivery, sinceMs });
    };
    // Records may be appended later, but their traces belong to the context of this call.
    const put = sendChannel.hasSubscribers ? AsyncResource.bind(append) : append;
    const { runningClock } = this.#accumulator;
    const many = waitingMany({ records, put, runningClock, owner: this.#owner, framing, signal });
    let isLeft = true;
    while (isLeft && this.#accumulator.canTake(entry, framing)) isLeft = many.putNext();
    if (isLeft) this.#accumulator.wait(entry, many);
    return abortable(many.outcome.promise, signal);
  }

  enqueue<const T extends Topic>(topic: T, record: RecordFor<T>, onDelivery: OnDelivery): boolean {
    if (typeof onDelivery !== "function") {
      throw invalid(
        `onDelivery must be a function, got ${formatValue(onDelivery)}. Use send instead.`,
      );
    }
    const entry = this.#entryOf(topic);
    const framing = this.#context.preparations.framingOf(topic);
    if (!this.#accumulator.canTake(entry, framing)) return false;
    this.#append(entry, this.#serialize(topic, record, framing), { onDelivery });
    return true;
  }

  async ready(topic: Topic, { signal }: SendOptions = {}): Promise<void> {
    const entry = this.#entryOf(topic);
    const framing = this.#context.preparations.framingOf(topic);
    if (this.#accumulator.canTake(entry, framing)) return;
    const outcome = Promise.withResolvers<void>();
    this.#accumulator.wait(entry, {
      owner: this.#owner,
      sinceMs: this.#accumulator.runningClock.nowMs(),
      sizeBytes: 0,
      framing,
      signal,
      outcome,
      putNext() {
        outcome.resolve();
        return false;
      },
    });
    await abortable(outcome.promise, signal);
  }

  async flush({ signal }: SendOptions = {}): Promise<void> {
    if (this.#owner.isIdle) return signal?.throwIfAborted();
    await abortable(this.#accumulator.sender.flush(this.#owner.whenSettled()), signal);
  }

  /**
   * Like `flush`, for a caller that sends nothing more until it resolves. The last batches cannot
   * grow, so they are pipelined like full ones, which saves a round trip.
   */
  drain(): Promise<void> {
    this.#accumulator.sender.closeBatches();
    return this.flush();
  }

  /** Fails every unacknowledged record of a transactional producer, which stays open. */
  discard(error: SordiniError): void {
    this.#accumulator.discard(error);
  }

  /** Calling this again with a shorter timeout also shortens the wait of the earlier call. */
  async close(options: CloseOptions = {}): Promise<void> {
    const timeoutMs = closeTimeoutMs(options);
    this.#isClosed = true;
    if (this.#owner.isIdle) return;
    await withinDeadline(this.#context.runtime, this.flush(), timeoutMs);
    if (this.#owner.isIdle) return;
    this.#owner.fail(closeTimedOut(timeoutMs));
    // The batches may also hold the records of other producers, and must then still be sent.
    if (this.#accumulator.isIdle) this.#accumulator.suspend();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** The public type lacks this method. It gives JavaScript callers a helpful error. */
  transaction(): Promise<never> {
    const example = 'client.producer({ transactionalId: "..." })';
    return Promise.reject(invalid(`transaction requires a producer with an id: ${example}`));
  }

  #entryOf(topic: Topic): TopicEntry {
    if (this.#isClosed) throw producerClosed();
    return this.#accumulator.entryOf(nameOf(topic), this.#owner);
  }

  #serialize(topic: Topic, record: AnyRecord, framing: Framing | null): TracedRecord {
    const content = contentOf(topic, record);
    const timestampMs = timestampOf(record, this.#clock);
    const { partition } = record;
    const origin = partitionOriginOf(record);
    const owner = this.#owner;
    if (!sendChannel.hasSubscribers || !this.#context.tracesSends) {
      return { owner, content, timestampMs, partition, origin, framing, trace: null };
    }
    const transactionalId = this.#context.settings.transactionalId ?? null;
    const trace = new SendTrace({ topic: nameOf(topic), record, transactionalId });
    return {
      owner,
      content: trace.withAddedHeaders(content),
      timestampMs,
      partition,
      origin,
      framing,
      trace,
    };
  }

  #append(
    entry: TopicEntry,
    serialized: TracedRecord,
    { onDelivery, sinceMs }: { readonly onDelivery: OnDelivery; readonly sinceMs?: number },
  ): void {
    const { trace } = serialized;
    try {
      const deliveries = this.#accumulator.put(entry, serialized, sinceMs);
      deliveries.add(trace === null ? onDelivery : trace.endBefore(onDelivery));
    } catch (error) {
      trace?.end({ error });
      throw error;
    }
  }

  #sendLater(
    entry: TopicEntry,
    { owner, content, timestampMs, partition, origin, framing }: SerializedRecord,
    signal: AbortSignal | undefined,
  ): Promise<RecordMetadata> {
    const outcome = Promise.withResolvers<RecordMetadata>();
    const call = {
      owner,
      content: copyOf(content),
      timestampMs,
      partition,
      origin: copyOfOrigin(origin),
      framing,
      signal,
      outcome,
      sinceMs: this.#accumulator.runningClock.nowMs(),
      sizeBytes: waitingBytesOf(content),
      putNext: (): boolean => {
        try {
          this.#accumulator.put(entry, call, call.sinceMs).add(settling(outcome));
        } catch (error) {
          outcome.reject(error);
        }
        return false;
      },
    };
    this.#accumulator.wait(entry, call);
    return outcome.promise;
  }
}

/** The callback is created here so that it does not keep the copy of the record alive. */
function settling({ resolve, reject }: PromiseWithResolvers<RecordMetadata>): OnDelivery {
  return (error, stored) => (error === null ? resolve(stored) : reject(error));
}

type TracedRecord = SerializedRecord & { readonly trace: SendTrace | null };

/**
 * Returns the abort signal of a send, and throws if the options are null or request a delay. Other
 * fields are allowed, so that a handler can pass on its context.
 */
function signalOf(
  options: (SendOptions & { readonly delayMs?: unknown; readonly at?: unknown }) | undefined,
): AbortSignal | undefined {
  if (options === null) throw invalid("The options of a send must be an object, but they are null");
  if (options?.delayMs === undefined && options?.at === undefined) return options?.signal;
  throw invalid("A producer or transaction cannot delay a record. Pass delayMs or at to queue.add");
}
