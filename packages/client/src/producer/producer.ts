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
import type { Deliveries } from "./batch.ts";
import {
  type AnyRecord,
  contentOf,
  copyOf,
  emptyContent,
  nameOf,
  type ReusedContent,
  timestampOf,
  waitingBytesOf,
} from "./content.ts";
import { ManySends, type ManySendsOptions } from "./many-sends.ts";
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
      const serialized = this.#serialize(topic, record, this.#newSlot(framing));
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
    const slot = this.#newSlot(framing);
    const append: ManySendsOptions["put"] = (record, call, position) => {
      const { trace } = this.#serialize(topic, record, slot);
      const deliveries = this.#put(entry, slot, call.sinceMs);
      if (trace === null) deliveries.addCollected(call, position);
      else deliveries.add(trace.endBefore(call.collect.bind(call, position)));
    };
    // Records may be appended later, but their traces belong to the context of this call.
    const put = sendChannel.hasSubscribers ? AsyncResource.bind(append) : append;
    const { runningClock } = this.#accumulator;
    const many = new ManySends({ records, put, runningClock, owner: this.#owner, framing, signal });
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
    const slot = this.#serialize(topic, record, this.#newSlot(framing));
    this.#put(entry, slot).add(slot.trace?.endBefore(onDelivery) ?? onDelivery);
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

  #newSlot(framing: Framing | null): RecordSlot {
    const reused = emptyContent();
    return {
      owner: this.#owner,
      framing,
      reused,
      content: reused,
      timestampMs: 0,
      partition: undefined,
      origin: undefined,
      trace: null,
    };
  }

  /** Overwrites `slot` with the record, and returns it. */
  #serialize(topic: Topic, record: AnyRecord, slot: RecordSlot): RecordSlot {
    slot.content = contentOf(topic, record, slot.reused);
    slot.timestampMs = timestampOf(record, this.#clock);
    slot.partition = record.partition;
    slot.origin = partitionOriginOf(record);
    slot.trace = null;
    if (!sendChannel.hasSubscribers || !this.#context.tracesSends) return slot;
    const transactionalId = this.#context.settings.transactionalId ?? null;
    slot.trace = new SendTrace({ topic: nameOf(topic), record, transactionalId });
    slot.content = slot.trace.withAddedHeaders(slot.content);
    return slot;
  }

  #put(entry: TopicEntry, slot: RecordSlot, sinceMs?: number): Deliveries {
    try {
      return this.#accumulator.put(entry, slot, sinceMs);
    } catch (error) {
      slot.trace?.end({ error });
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

/**
 * Holds a record between its serdes and its batch. The records of one `sendMany` share a slot.
 * Calls never do, because a serde or a partitioner may send a record itself.
 */
type RecordSlot = { -readonly [Field in keyof SerializedRecord]: SerializedRecord[Field] } & {
  readonly reused: ReusedContent;
  trace: SendTrace | null;
};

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
