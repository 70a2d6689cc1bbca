import { randomInt, randomUUID } from "node:crypto";
import { Logger } from "@nestjs/common";
import {
  ClientProxy,
  KafkaHeaders,
  KafkaParser,
  type MsPattern,
  type ReadPacket,
  type WritePacket,
} from "@nestjs/microservices";
import { KafkaResponseDeserializer } from "@nestjs/microservices/deserializers/index.js";
import type { Message } from "@nestjs/microservices/external/kafka.interface.js";
import { KafkaRequestSerializer } from "@nestjs/microservices/serializers/index.js";
import type { Observable } from "rxjs";
import {
  type Client,
  type ConsumedRecord,
  type PartitionSource,
  type Producer,
  SordiniError,
  TimeoutError,
  type Topic,
} from "../../index.ts";
import { checkNumbers } from "../../options/options.ts";
import { ReplyReader } from "../../requests/reply-reader.ts";
import { inSeconds } from "../../retries/waiting.ts";
import { toMessage } from "./messages.ts";
import {
  checkTransportOptions,
  createTransportClient,
  type SordiniClientProxyOptions,
} from "./options.ts";
import { createProducer, ProducerAdapter } from "./producer-adapter.ts";
import { isTypedTopic, toTypedMessage } from "./typed-topics.ts";

const replyTimeoutMsDefault = 300_000;

/** What a proxy holds from its first use until `close`. */
interface Session {
  readonly client: Client;
  readonly producer: ProducerAdapter;
  readonly replies: ReplyReader<PartitionSource>;
  /** Resolves once a broker has responded. Null before the first attempt and after a failed one. */
  reached: Promise<unknown> | null;
}

interface PendingRequest {
  readonly replyTopic: string;
  readonly timer: NodeJS.Timeout;
  readonly callback: (packet: WritePacket) => void;
}

/** Distinguishes the argument of `emitBatch` from an event that has a field named `messages`. */
class EventBatch {
  readonly messages: readonly unknown[];

  constructor(messages: readonly unknown[]) {
    this.messages = messages;
  }
}

/**
 * A client proxy that replaces `ClientKafka`, and sends the same records. A pattern can also be a
 * typed topic, whose serdes then replace the `serializer`.
 *
 * @example
 * ClientsModule.register([
 *   { name: "KAFKA", customClass: SordiniClientProxy, options: { client: { bootstrap } } },
 * ]);
 */
export class SordiniClientProxy extends ClientProxy {
  readonly #options: SordiniClientProxyOptions;
  readonly #replyTimeoutMs: number;
  readonly #parser: KafkaParser;
  readonly #replyTopics = new Set<string>();
  /** The requests that wait for a reply, by correlation id. */
  readonly #requests = new Map<string, PendingRequest>();
  /** The events that are not acknowledged yet. The promises never reject. */
  readonly #events = new Set<Promise<unknown>>();
  #session: Session | null = null;

  /** Throws `INVALID_CONFIG` if an option is unknown or invalid. */
  constructor(options: SordiniClientProxyOptions) {
    super();
    checkTransportOptions(options, "SordiniClientProxy", ["replyTimeoutMs"]);
    const { replyTimeoutMs = replyTimeoutMsDefault } = options;
    checkNumbers({ replyTimeoutMs }, { replyTimeoutMs: 1 });
    this.#options = options;
    this.#replyTimeoutMs = replyTimeoutMs;
    this.#parser = new KafkaParser(options.parser);
    this.serializer = options.serializer ?? new KafkaRequestSerializer();
    this.deserializer = options.deserializer ?? new KafkaResponseDeserializer();
  }

  /** Makes `connect` start to read the replies to `pattern`. Otherwise its first request does. */
  subscribeToResponseOf(pattern: unknown): void {
    this.#replyTopics.add(this.getResponsePatternName(this.normalizePattern(pattern as MsPattern)));
  }

  /** Resolves to `producer`. Rejects if the cluster or a reply topic is unavailable. */
  async connect(): Promise<ProducerAdapter> {
    const session = this.#open();
    session.reached ??= reach(session.client).catch((error: unknown) => {
      session.reached = null;
      throw error;
    });
    await Promise.all([session.reached, session.replies.open([...this.#replyTopics])]);
    if (session !== this.#session) throw closedError();
    this._status$?.next("connected"); // Nest 10 has no status.
    return session.producer;
  }

  /**
   * Waits for emitted events, and fails the pending requests. It never rejects. A later call
   * connects again.
   */
  async close(): Promise<void> {
    await Promise.all(this.#events);
    const session = this.#session;
    this.#session = null;
    for (const { callback } of this.#requests.values()) callback({ err: closedError() });
    this._status$?.next("disconnected");
    await session?.client.close();
  }

  /** Sends an event at once. The observable completes or fails as `Producer.send` does. */
  override emit<Result = unknown, Input = unknown>(
    pattern: unknown,
    data: Input,
  ): Observable<Result> {
    const result = super.emit<Result, Input>(pattern, data);
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#events.add(promise);
    // The error is logged because applications often do not subscribe to the result.
    result.subscribe({ error: (error) => new Logger("Sordini").error(error) }).add(() => {
      this.#events.delete(promise);
      resolve();
    });
    return result;
  }

  /** Like `emit`, for several events of one topic. */
  emitBatch<Result = unknown, Input = unknown>(
    pattern: unknown,
    data: { messages: Input[] },
  ): Observable<Result> {
    return this.emit(pattern, new EventBatch(data.messages));
  }

  /** Has the methods `send` and `sendBatch` of a kafkajs producer. */
  get producer(): ProducerAdapter {
    return this.#open().producer;
  }

  /** Returns the SDK's `Client`. */
  unwrap<T = Client>(): T {
    return this.#open().client as T;
  }

  /** Returns the reply topic of a request topic. A subclass can override it, as in Nest. */
  protected getResponsePatternName(pattern: string): string {
    return `${pattern}.reply`;
  }

  protected override normalizePattern(pattern: MsPattern): string {
    return isTypedTopic(pattern) ? pattern.name : super.normalizePattern(pattern);
  }

  protected async dispatchEvent<T>(packet: ReadPacket): Promise<T> {
    const { producer } = this.#connected();
    const events = packet.data instanceof EventBatch ? packet.data.messages : [packet.data];
    const messages = await Promise.all(events.map((data) => this.#serialize({ ...packet, data })));
    return (await producer.send({ topic: this.#topicOf(packet), messages })) as T;
  }

  /** rxjs calls the returned function however the request ends, also if its caller unsubscribes. */
  protected publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void {
    const id = randomUUID();
    const topic = this.normalizePattern(packet.pattern);
    const replyTopic = this.getResponsePatternName(topic);
    const timer = setTimeout(() => {
      const message =
        `A request to "${topic}" got no reply within ${inSeconds(this.#replyTimeoutMs)}. ` +
        "Check that a server handles it, or raise replyTimeoutMs.";
      callback({ err: new TimeoutError(message) });
    }, this.#replyTimeoutMs);
    this.#requests.set(id, { replyTopic, timer, callback });
    this.#request(packet, { id, replyTopic }).catch((err: unknown) => callback({ err }));
    return () => {
      clearTimeout(timer);
      this.#requests.delete(id);
    };
  }

  async #request(
    packet: ReadPacket,
    { id, replyTopic }: Record<"id" | "replyTopic", string>,
  ): Promise<void> {
    const { producer, replies } = this.#connected();
    const [message, [source]] = await Promise.all([
      this.#serialize(packet),
      replies.open([replyTopic]),
    ]);
    if (!this.#requests.has(id)) return;
    const headers = {
      ...message.headers,
      [KafkaHeaders.CORRELATION_ID]: id,
      [KafkaHeaders.REPLY_TOPIC]: replyTopic,
      [KafkaHeaders.REPLY_PARTITION]: String(source?.partition),
    };
    await producer.send({ topic: this.#topicOf(packet), messages: [{ ...message, headers }] });
  }

  #topicOf({ pattern }: ReadPacket): Topic {
    return isTypedTopic(pattern) ? pattern : this.normalizePattern(pattern);
  }

  async #serialize({ pattern, data, metadata }: ReadPacket): Promise<Message> {
    const message: Message = await (isTypedTopic(pattern)
      ? toTypedMessage(pattern, data)
      : this.serializer.serialize(data, { pattern: this.normalizePattern(pattern) }));
    const headers = { ...metadata, ...message.headers };
    // Headers that are forwarded from a request must not turn an event into a request.
    delete headers[KafkaHeaders.REPLY_TOPIC];
    delete headers[KafkaHeaders.REPLY_PARTITION];
    return { ...message, headers };
  }

  async #onReply(id: string, record: ConsumedRecord): Promise<void> {
    const { topic, partition } = record;
    const request = this.#requests.get(id);
    if (!request) return;
    request.timer.refresh();
    try {
      const message = this.#parser.parse({ ...toMessage(record), topic, partition });
      request.callback(await this.deserializer.deserialize(message));
    } catch (err) {
      request.callback({ err });
    }
  }

  #open(): Session {
    if (this.#session !== null) return this.#session;
    const client = createTransportClient(this.#options, "-client");
    const producer = createProducer(client, this.#options);
    const replies = new ReplyReader({
      newConsumer: (options) => client.consumer(options),
      header: KafkaHeaders.CORRELATION_ID,
      sourceOf: (topic) => chooseReplyPartition(client, producer, topic),
      onReply: (id, record) => this.#onReply(id, record),
      onFailed: (topics, err) => {
        if (this.#session?.client !== client) return;
        for (const { replyTopic, callback } of this.#requests.values()) {
          if (topics.includes(replyTopic)) callback({ err });
        }
      },
    });
    this.#session = { client, producer: new ProducerAdapter(producer), replies, reached: null };
    return this.#session;
  }

  #connected(): Session {
    if (this.#session === null) throw closedError();
    return this.#session;
  }
}

/** A request names its reply partition, so a proxy reads only one, which it chooses at random. */
async function chooseReplyPartition(
  client: Client,
  producer: Producer,
  topic: string,
): Promise<PartitionSource> {
  await producer.ready(topic); // This creates a missing topic, and needs no permission to write.
  const ends = await client.admin().listOffsets([topic], "latest");
  const { partition, offset } = ends[randomInt(ends.length)] as (typeof ends)[number];
  return { topic, partition, from: offset ?? "earliest" };
}

async function reach(client: Client): Promise<void> {
  const admin = client.admin();
  await admin.listTopics();
}

function closedError(): SordiniError {
  return new SordiniError("CLIENT_CLOSED", "The client proxy was closed before the call finished");
}
