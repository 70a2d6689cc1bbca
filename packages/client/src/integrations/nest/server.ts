import { setTimeout as sleep } from "node:timers/promises";
import {
  type KafkaStatus,
  RpcException,
  ServerKafka,
  type WritePacket,
} from "@nestjs/microservices";
import type * as kafkajs from "@nestjs/microservices/external/kafka.interface.js";
import type { Observable, Subscription } from "rxjs";
import { isLiveTopic, onStartsCommitted } from "../../group/settings.ts";
import {
  type Client,
  type ConsumedRecord,
  type Consumer,
  RetryAfter,
  SordiniError,
  type TopicDefinition,
} from "../../index.ts";
import { maxProcessingMsDefault } from "../../limits.ts";
import { checkNumbers, invalid } from "../../options/options.ts";
import { ConsumerAdapter } from "./consumer-adapter.ts";
import { toMessage } from "./messages.ts";
import {
  checkTransportOptions,
  createTransportClient,
  type SordiniServerOptions,
} from "./options.ts";
import { createProducer, ProducerAdapter } from "./producer-adapter.ts";
import { ReplyWriter } from "./reply-writer.ts";
import type { Probe } from "../../types/probe.ts";
import { isTypedTopic, TypedParser, typedSidesOf } from "./typed-topics.ts";

const gracePeriodDefault = 10_000;
const deadLetterAttempts = 5;
/** How long `listen` waits for partitions after joining. A group may have none for this member. */
const assignmentWaitMs = 5000;
const joinPollMs = 20;

/**
 * A transport strategy that replaces `Transport.KAFKA`. It inherits Nest's routing and record
 * format, and reads and writes with the SDK. A server listens only once.
 *
 * @example
 * app.connectMicroservice({
 *   strategy: new SordiniServer({ client: { bootstrap }, consumer: { groupId: "billing" } }),
 * });
 */
export class SordiniServer extends ServerKafka {
  readonly #options: SordiniServerOptions;
  readonly #client: Client;
  readonly #consumer: Consumer;
  readonly #adapter: ConsumerAdapter;
  readonly #parser: TypedParser;
  readonly #topics = new Map<string, TopicDefinition>();
  readonly #replies = new Set<ReplyWriter>();
  /** After this, any instance of a new group gets the records that are sent from then on. */
  readonly #startsCommitted = Promise.withResolvers<void>();
  #wasAssigned = false;
  #stopped: Promise<void> | null = null;

  /** Throws `INVALID_CONFIG` if an option is unknown or invalid. */
  constructor(options: SordiniServerOptions) {
    super(toNestOptions(options));
    const { groupId: _groupId, ...consumer } = options.consumer ?? {};
    this.#options = options;
    this.#parser = new TypedParser(options.parser);
    this.parser = this.#parser;
    this.#client = createTransportClient(options, "-server");
    const defaults = {
      autoCreateTopics: true,
      [onStartsCommitted]: this.#startsCommitted.resolve,
      // A new group skips earlier requests, because their callers may have given up long ago.
      [isLiveTopic]: (topic: string) =>
        consumer.from === undefined && !this.messageHandlers.get(topic)?.isEventHandler,
    };
    this.#consumer = this.#client.consumer({
      ...defaults,
      ...consumer,
      group: this.groupId,
      onAssigned: (partitions) => {
        this.#wasAssigned = true;
        this.#adapter.applyPauses(partitions);
        return consumer.onAssigned?.(partitions);
      },
    });
    this.#adapter = new ConsumerAdapter(this.#consumer);
    // Nest sends its replies with this producer, and puts both into each `KafkaContext`.
    const producer = new ProducerAdapter(createProducer(this.#client, options));
    this.producer = producer as unknown as kafkajs.Producer;
    this.consumer = this.#adapter as unknown as kafkajs.Consumer;
  }

  /**
   * Nest calls this for each handler, whose pattern may be a typed topic. Throws `INVALID_CONFIG`
   * if the handlers of one topic have different serdes, because they all get the same payload.
   */
  override addHandler(...[pattern, ...rest]: Parameters<ServerKafka["addHandler"]>): void {
    const topic = isTypedTopic(pattern) ? pattern : { name: this.normalizePattern(pattern) };
    const known = this.#topics.get(topic.name) ?? topic;
    if (known.key !== topic.key || known.value !== topic.value) {
      throw invalid(
        `The handlers of "${topic.name}" have different serdes. Give them one topic definition.`,
      );
    }
    this.#topics.set(topic.name, topic);
    super.addHandler(isTypedTopic(pattern) ? pattern.name : pattern, ...rest);
  }

  /** Calls `callback` once the server has joined its group, or with the error that prevents it. */
  override async listen(callback: (error?: unknown) => void): Promise<void> {
    try {
      if (this.messageHandlers.size > 0) await this.#start();
    } catch (error) {
      await this.close();
      return callback(error);
    }
    this.#setStatus("connected");
    callback();
  }

  /** Finishes running handlers, commits, leaves the group and flushes replies. Never rejects. */
  override async close(): Promise<void> {
    await this.stopHandlers();
    await this.#client.close();
    this.#setStatus("disconnected");
  }

  /** @internal Lets `SordiniModule` finish the handlers before Nest runs other shutdown hooks. */
  stopHandlers(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  /** Returns the state of the server's consumer, which runs only if there is a handler. */
  probe(): Probe {
    return this.#consumer.probe();
  }

  /** Returns the SDK's `Client`. */
  override unwrap<T = Client>(): T {
    return this.#client as T;
  }

  /** Sends a handler's replies. Nest 10's own method can drop some, and cannot be awaited. */
  override send(
    values: Observable<unknown>,
    respond: (packet: WritePacket) => unknown,
  ): Subscription {
    const writer = new ReplyWriter(values, respond);
    this.#replies.add(writer);
    void writer.done.then(() => this.#replies.delete(writer));
    return writer.subscription;
  }

  /**
   * Before Nest 12, the constructor loads kafkajs into a variable that all Kafka servers share. The
   * load is deferred, so that only a process that also runs Nest's own server needs the package.
   */
  protected override loadPackage<T>(name: string, context: string, loader?: () => unknown): T {
    const load = () => super.loadPackage(name, context, loader) as object;
    return new Proxy({}, { get: (_, key) => Reflect.get(load(), key) }) as T;
  }

  async #start(): Promise<void> {
    const { run, onConsumerError } = this.#options;
    const retry = { attempts: run?.deadLetter === undefined ? Infinity : deadLetterAttempts };
    const topics = [...this.messageHandlers.keys()].map((name) => this.#topics.get(name) ?? name);
    const running = this.#consumer.run(topics, (record) => this.#handle(record), { retry, ...run });
    await Promise.race([running, this.#joined()]);
    if (this.#stopped !== null) {
      throw new SordiniError("CLIENT_CLOSED", "The server was closed before it joined its group");
    }
    void running.catch((cause: unknown) => {
      // A final commit that fails must not interrupt the application's other shutdown hooks.
      if (this.#stopped !== null) return this.logger.error(cause);
      this.#setStatus("crashed");
      const error = new Error(`The consumer of group "${this.groupId}" has stopped`, { cause });
      if (onConsumerError === undefined) throw error;
      onConsumerError(error);
    });
  }

  /** Waits for the first partitions too, so that the server is working when `listen` returns. */
  async #joined(): Promise<void> {
    await this.#startsCommitted.promise;
    let waitedMs = 0;
    while (!this.#wasAssigned && waitedMs < assignmentWaitMs && this.#stopped === null) {
      await sleep(joinPollMs);
      if (this.#consumer.member !== undefined) waitedMs += joinPollMs;
    }
  }

  async #handle(record: ConsumedRecord): Promise<void> {
    const { topic, partition } = record;
    // The SDK sends its heartbeats in the background.
    const payload = { topic, partition, message: toMessage(record), heartbeat: async () => {} };
    // The record is decoded here because Nest would skip it if its parser threw.
    this.#parser.decoded.set(payload.message, this.#decode(record));
    try {
      await this.handleMessage(payload as kafkajs.EachMessagePayload);
    } catch (error) {
      // Nest's filters replace a bare `RetryAfter`, but pass on a `KafkaRetriableException`.
      const held = error instanceof RpcException && RpcException.prototype.getError.call(error);
      throw held instanceof RetryAfter ? held : error;
    }
  }

  #decode(record: ConsumedRecord): object {
    try {
      return typedSidesOf(this.#topics.get(record.topic), record);
    } catch (cause) {
      if (this.#options.run?.deadLetter !== undefined) throw cause;
      // A SerializationError is never retried, so it would stop the server's other topics too.
      const advice = "To get past invalid records, set the server's run.deadLetter";
      throw new Error(`${advice}. ${(cause as Error).message}`, { cause });
    }
  }

  async #stop(): Promise<void> {
    const { consumer, gracePeriod = gracePeriodDefault } = this.#options;
    await this.#consumer.close({ timeoutMs: consumer?.maxProcessingMs ?? maxProcessingMsDefault });
    const timer = setTimeout(() => {
      for (const writer of this.#replies) writer.interrupt();
    }, gracePeriod);
    await Promise.all([...this.#replies].map(({ done }) => done));
    clearTimeout(timer);
  }

  #setStatus(status: `${KafkaStatus}`): void {
    this._status$?.next(status as KafkaStatus); // Nest 10 has no status.
  }
}

/** Validates the options, and returns those that Nest's own class interprets. */
function toNestOptions(options: SordiniServerOptions) {
  checkTransportOptions(options, "SordiniServer", [
    "consumer",
    "run",
    "gracePeriod",
    "onConsumerError",
  ]);
  const { client: _client, producer: _producer, run = {}, consumer = {}, ...rest } = options;
  checkNumbers({ gracePeriod: rest.gracePeriod ?? gracePeriodDefault }, { gracePeriod: 0 });
  if ("group" in consumer) {
    throw invalid(
      'Use consumer.groupId instead of group. As in Nest, "-server" is appended to it.',
    );
  }
  if ("transactionalId" in run) {
    throw invalid("The Nest transport cannot use a transactionalId. Use the SDK for transactions.");
  }
  return { ...rest, consumer: { groupId: consumer.groupId ?? "nestjs-group" } };
}
