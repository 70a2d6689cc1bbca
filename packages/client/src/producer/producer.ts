import { AsyncResource } from "node:async_hooks";
import { assert, type Clock, itemsPerTickMax, type Millis } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import type { Brokers } from "../cluster/brokers.ts";
import type { Connections } from "../cluster/connections.ts";
import type { Metadata, TopicInfo } from "../cluster/metadata.ts";
import { SordiniError } from "../errors.ts";
import {
  checkIterable,
  closeTimeoutMs,
  invalid,
  formatValue,
  type ProducerSettings,
} from "../options.ts";
import type { Framing } from "../preparation/framing.ts";
import type { Preparations } from "../preparation/preparations.ts";
import { sendChannel } from "../runtime/channels.ts";
import { Guard } from "../runtime/guard.ts";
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
import { abortable, rejected, within } from "../waiting.ts";
import { Wait, WaitReporter } from "../wait-reporter.ts";
import { awaitFraming } from "./await-framing.ts";
import type { Batch } from "./batch.ts";
import { BufferSpace } from "./buffer-space.ts";
import { BuilderPool } from "./builder-pool.ts";
import { type AnyRecord, contentOf, copyOf, nameOf, timestampOf } from "./content.ts";
import { waitingMany } from "./many-sends.ts";
import type { QueueContext } from "./partition-queue.ts";
import type { ProduceTransaction } from "./produce-connection.ts";
import { ProducerIdManager } from "./producer-id-manager.ts";
import { moveToRecreated } from "./recreated.ts";
import { SendTrace } from "./send-trace.ts";
import { Sender } from "./sender.ts";
import { Sequence, TransactionSequence } from "./sequence.ts";
import {
  failWaiting,
  newTopicEntry,
  type TopicEntry,
  type Waiter,
  type WaitingSend,
} from "./topic-entry.ts";
import { TopicWriter } from "./topic-writer.ts";

export interface ProducerContext {
  readonly runtime: Runtime;
  readonly connections: Connections;
  readonly metadata: Metadata;
  readonly brokers: Brokers;
  readonly preparations: Preparations;
  readonly requestTimeoutMs: number;
  readonly settings: ProducerSettings;
  /** False for the producer of an exactly-once `run`, whose handlers publish their own sends. */
  readonly tracesSends: boolean;
  /** Set if every record belongs to a transaction. `producer` returns the open one's identity. */
  readonly transactions?: ProduceTransaction & {
    readonly producer: () => ProducerIdentity;
  };
  readonly onClosed: (producer: RecordProducer, reason: SordiniError) => void;
}

/** Implements `Producer`. It appends records to batches, which `Sender` sends to the leaders. */
export class RecordProducer implements Producer {
  readonly #context: ProducerContext;
  readonly #clock: Clock;
  readonly #sender: Sender;
  /** Null if the producer is transactional or not idempotent. */
  readonly #producerIds: ProducerIdManager | null;
  readonly #waits: WaitReporter;
  /** Aborts in-flight lookups when the producer ends. */
  readonly #ending = new AbortController();
  readonly #space: BufferSpace;
  readonly #queueContext: QueueContext;
  readonly #topics = new Map<string, TopicEntry>();
  /** Topics with waiting sends, in round-robin order. */
  readonly #waitingTopics = new Set<TopicEntry>();
  readonly #stopListening: () => void;
  #isServingSoon = false;
  #flushing: Promise<void> | null = null;
  /** The error that ended the producer, or null while it is open. */
  #ended: SordiniError | null = null;

  constructor(context: ProducerContext) {
    const { settings, metadata, transactions } = context;
    const guard = new Guard((error) => this.#end(error));
    const runtime = { ...context.runtime, timers: guard.timers(context.runtime.timers) };
    this.#context = { ...context, runtime };
    this.#clock = runtime.clock;
    this.#space = new BufferSpace(settings.bufferBytes, () => this.#serveSoon());
    this.#waits = new WaitReporter(runtime, settings.onWaiting);
    const { brokers } = context;
    const onResponse = (): void => this.#sender.wake();
    const onRejected = (error: SordiniError): void => this.#sender.failWithoutProducerId(error);
    const idOptions = { brokers, guard, onResponse, onRejected };
    const needsId = settings.idempotent && transactions === undefined;
    this.#producerIds = needsId ? new ProducerIdManager(idOptions) : null;
    this.#sender = new Sender({
      ...settings,
      ...this.#context,
      guard,
      waits: this.#waits,
      producerIds: this.#producerIds,
      topicOf: (name) => this.#infoOf(name),
    });
    this.#queueContext = {
      clock: runtime.clock,
      builders: new BuilderPool(settings.batchBytes),
      compression: settings.compression,
      space: this.#space,
      guard,
      newSequence: () =>
        transactions === undefined
          ? new Sequence(this.#producerIds)
          : new TransactionSequence(transactions.producer),
      onReady: () => this.#sender.wake(),
    };
    this.#stopListening = metadata.onChange(guard.wrap(() => this.#onMetadata()));
  }

  get bufferedBytes(): number {
    return this.#space.usedBytes;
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
      const delivered = this.#canTake(entry, framing)
        ? this.#put(entry.writer, serialized).addAwaited()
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
    const append = (record: RecordFor<T>, onDelivery: OnDelivery): void => {
      assert(entry.writer !== null, "Records are appended only after their topic is known");
      this.#append(entry.writer, this.#serialize(topic, record, framing), onDelivery);
    };
    // Records may be appended later, but their traces belong to the context of this call.
    const put = sendChannel.hasSubscribers ? AsyncResource.bind(append) : append;
    const many = waitingMany({ records, put, sinceMs: this.#clock.monotonicMs(), framing, signal });
    let isLeft = true;
    while (isLeft && this.#canTake(entry, framing)) isLeft = many.putNext();
    if (isLeft) this.#wait(entry, many);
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
    if (!this.#canTake(entry, framing)) return false;
    this.#append(entry.writer, this.#serialize(topic, record, framing), onDelivery);
    return true;
  }

  async ready(topic: Topic, { signal }: SendOptions = {}): Promise<void> {
    const entry = this.#entryOf(topic);
    const framing = this.#context.preparations.framingOf(topic);
    if (this.#canTake(entry, framing)) return;
    const outcome = Promise.withResolvers<void>();
    const sinceMs = this.#clock.monotonicMs();
    this.#wait(entry, { kind: "caller", sinceMs, framing, signal, outcome });
    await abortable(outcome.promise, signal);
  }

  async flush({ signal }: SendOptions = {}): Promise<void> {
    const waiting = [...this.#waitingTopics].flatMap((entry) =>
      Array.from(entry.waiting, ({ outcome }): Promise<unknown> => outcome.promise),
    );
    await abortable(this.#sender.flush(waiting), signal);
  }

  /**
   * Like `flush`, for a caller that sends nothing more until it resolves. The last batches cannot
   * grow, so they are pipelined like full ones, which saves a round trip.
   */
  drain(): Promise<void> {
    this.#sender.closeBatches();
    return this.flush();
  }

  /** Sends the batches that were waiting for their partitions to join the transaction. */
  wake(): void {
    this.#sender.wake();
  }

  /** Fails every record that is not yet acknowledged. The producer stays open. */
  discard(error: SordiniError): void {
    for (const entry of this.#waitingTopics) failWaiting(entry, error);
    this.#sender.discard(error);
  }

  /** Calling this again with a shorter timeout also shortens the wait of the earlier call. */
  async close(options: CloseOptions = {}): Promise<void> {
    const timeoutMs = closeTimeoutMs(options);
    if (this.#ended !== null) return;
    this.#flushing ??= this.flush();
    try {
      await within(this.#context.runtime, this.#flushing, timeoutMs);
    } finally {
      const message = `The producer was closed. No acknowledgement arrived within ${timeoutMs} ms.`;
      this.#end(new SordiniError("CLIENT_CLOSED", message));
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** The public type lacks this method. It gives JavaScript callers a helpful error. */
  transaction(): Promise<never> {
    const example = 'client.producer({ transactionalId: "..." })';
    return Promise.reject(invalid(`transaction requires a producer with an id: ${example}`));
  }

  /** Ends the producer and fails everything that is still pending. */
  #end(error: SordiniError): void {
    if (this.#ended !== null) return;
    this.#ended = error;
    this.#stopListening();
    this.#ending.abort(error);
    try {
      for (const entry of this.#waitingTopics) failWaiting(entry, error);
      this.#sender.close(() => error);
    } finally {
      this.#context.onClosed(this, error);
    }
  }

  #entryOf(topic: Topic): TopicEntry {
    if (this.#ended?.code === "CLIENT_FAULT") throw this.#ended;
    if (this.#ended !== null || this.#flushing !== null) {
      throw new SordiniError("CLIENT_CLOSED", "The producer is closed");
    }
    const name = nameOf(topic);
    const known = this.#topics.get(name);
    if (known !== undefined) return known;
    const entry = newTopicEntry(name);
    this.#topics.set(name, entry);
    return entry;
  }

  #canTake(entry: TopicEntry, framing: Framing | null): entry is KnownTopicEntry {
    if (framing !== null && !framing.isReady) return false;
    return entry.writer !== null && entry.waiting.length === 0 && this.#space.hasSpace;
  }

  /** Returns the metadata of a topic that already has partition queues. */
  #infoOf(name: string): TopicInfo {
    const writer = this.#topics.get(name)?.writer ?? null;
    assert(writer !== null, "a topic with queues is known");
    return writer.info;
  }

  #serialize(topic: Topic, record: AnyRecord, framing: Framing | null): TracedRecord {
    const content = contentOf(topic, record);
    const timestampMs = timestampOf(record, this.#clock);
    const { partition } = record;
    if (!sendChannel.hasSubscribers || !this.#context.tracesSends) {
      return { content, timestampMs, partition, framing, trace: null };
    }
    const transactionalId = this.#context.transactions?.transactionalId ?? null;
    const trace = new SendTrace({ topic: nameOf(topic), record, transactionalId });
    return { content: trace.withAddedHeaders(content), timestampMs, partition, framing, trace };
  }

  #append(writer: TopicWriter, serialized: TracedRecord, onDelivery: OnDelivery): void {
    const { trace } = serialized;
    try {
      this.#put(writer, serialized).add(trace === null ? onDelivery : trace.endBefore(onDelivery));
    } catch (error) {
      trace?.end({ error });
      throw error;
    }
  }

  #put(writer: TopicWriter, record: SerializedRecord): Batch {
    const { timestampMs, partition, framing } = record;
    const content = framing === null ? record.content : framing.apply(record.content);
    const { metadata } = this.#context;
    // The partition may have just been added. Refresh so that the caller's retry can succeed.
    if (partition !== undefined && partition >= writer.queues.length) metadata.refreshSoon();
    const queue = writer.queueFor(content, partition);
    const batch = queue.append(content, timestampMs);
    if (partition !== undefined) batch.pinNext();
    this.#sender.list(queue);
    return batch;
  }

  #sendLater(
    entry: TopicEntry,
    { content, timestampMs, partition, framing }: SerializedRecord,
    signal: AbortSignal | undefined,
  ): Promise<RecordMetadata> {
    const outcome = Promise.withResolvers<RecordMetadata>();
    const record = { content: copyOf(content), timestampMs, partition, framing };
    const sinceMs = this.#clock.monotonicMs();
    this.#wait(entry, { kind: "send", sinceMs, ...record, signal, outcome });
    return outcome.promise;
  }

  #wait(entry: TopicEntry, waiting: Waiter): void {
    entry.waiting.push(waiting);
    this.#waitingTopics.add(entry);
    if (entry.writer === null && !entry.isLookupRunning) void this.#lookUp(entry);
    // Only a preparation can block the first waiter of a known topic while there is space.
    else if (waiting.framing !== null && entry.waiting.length === 1) this.#serveSoon();
  }

  /** Looks up the topic and creates its writer, or fails the sends that are waiting for it. */
  async #lookUp(entry: TopicEntry): Promise<void> {
    this.#producerIds?.request();
    const { deliveryTimeoutMs } = this.#context.settings;
    const wait = new Wait(this.#clock);
    let isKnown = false;
    entry.isLookupRunning = true;
    for (let first = entry.waiting.first; !isKnown && first; first = entry.waiting.first) {
      const deadlineMs = first.sinceMs + deliveryTimeoutMs;
      try {
        const info = await this.#find(entry.name, { deadlineMs, wait });
        if (this.#ended === null) this.#begin(entry, info);
        isKnown = true;
      } catch (error) {
        // After a timeout, later sends keep waiting until their own deadlines.
        const now = this.#clock.monotonicMs();
        const isTimedOut = now >= deadlineMs;
        const isDue = ({ sinceMs }: Waiter): boolean => now >= sinceMs + deliveryTimeoutMs;
        failWaiting(entry, error, isTimedOut ? isDue : undefined);
      }
    }
    entry.isLookupRunning = false;
    if (isKnown) return;
    this.#topics.delete(entry.name);
    this.#waitingTopics.delete(entry);
  }

  #find(
    name: string,
    { deadlineMs, wait }: { readonly deadlineMs: Millis; readonly wait: Wait },
  ): Promise<TopicInfo> {
    const { metadata, settings } = this.#context;
    const { topicTimeoutMs, autoCreateTopics } = settings;
    const timeoutMs = deadlineMs - this.#clock.monotonicMs();
    const { signal } = this.#ending;
    const search = { topicTimeoutMs, timeoutMs, autoCreateTopics, signal, wait };
    return this.#waits.during(wait, metadata.lookUp(name, search));
  }

  #begin(entry: TopicEntry, info: TopicInfo): void {
    const { settings, runtime } = this.#context;
    entry.writer = new TopicWriter(info, {
      queueContext: this.#queueContext,
      partitioner: settings.partitioner,
      rng: runtime.rng,
      stickyBytes: settings.batchBytes,
    });
    this.#serve(entry);
  }

  /**
   * Serves the waiting sends in the next tick. The caller is in the middle of a queue operation
   * that may fail batches, so records must not be appended now.
   */
  #serveSoon(): void {
    if (this.#isServingSoon || this.#waitingTopics.size === 0) return;
    this.#isServingSoon = true;
    this.#context.runtime.timers.soon(() => {
      this.#isServingSoon = false;
      this.#serveWaitingTopics();
    });
  }

  /** Serves topics round-robin: a topic that was served moves to the back. */
  #serveWaitingTopics(): void {
    for (const entry of Array.from(this.#waitingTopics)) {
      if (!this.#space.hasSpace) return;
      this.#serve(entry);
      if (this.#waitingTopics.delete(entry)) this.#waitingTopics.add(entry);
    }
  }

  #serve(entry: TopicEntry): void {
    const { writer, waiting } = entry;
    if (writer === null || entry.isYielding) return;
    for (let count = 0; this.#space.hasSpace; count++) {
      if (count === itemsPerTickMax) return this.#yieldTick(entry);
      const next = waiting.first;
      if (next === undefined) break;
      if (next.framing?.isReady === false) return this.#prepareSerdes(entry);
      if (next.kind === "many") {
        if (!next.putNext()) waiting.shift(); // It stays first until it has no records left.
        continue;
      }
      waiting.shift();
      if (next.kind === "caller") next.outcome.resolve();
      else if (next.signal?.aborted === true) next.outcome.reject(next.signal.reason);
      else this.#take(writer, next);
    }
    if (waiting.length === 0) this.#waitingTopics.delete(entry);
  }

  #prepareSerdes(entry: TopicEntry): void {
    const { runtime, settings } = this.#context;
    const { deliveryTimeoutMs } = settings;
    const onDone = (): void => this.#serveSoon();
    void awaitFraming(entry, { runtime, waits: this.#waits, deliveryTimeoutMs, onDone });
  }

  /** Yields to the event loop, and continues serving the topic in the next tick. */
  #yieldTick(entry: TopicEntry): void {
    entry.isYielding = true;
    this.#context.runtime.timers.soon(() => {
      entry.isYielding = false;
      this.#serve(entry);
    });
  }

  #take(writer: TopicWriter, send: WaitingSend): void {
    const { resolve, reject } = send.outcome;
    try {
      this.#put(writer, send).add((error, stored) => {
        if (error === null) resolve(stored);
        else reject(error);
      });
    } catch (error) {
      reject(error);
    }
  }

  /** Applies new metadata. A deleted topic keeps its last state until brokers reject its sends. */
  #onMetadata(): void {
    for (const { name, writer } of this.#topics.values()) {
      const newest = this.#context.metadata.topic(name);
      if (writer === null || newest === undefined || newest === writer.info) continue;
      if (newest.topicId === writer.info.topicId) writer.update(newest);
      else moveToRecreated(writer, newest, this.#sender);
    }
    this.#sender.onMetadata();
  }
}

type KnownTopicEntry = TopicEntry & { readonly writer: TopicWriter };
type SerializedRecord = Pick<WaitingSend, "content" | "timestampMs" | "partition" | "framing">;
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
