import type { Admin } from "./admin.ts";
import type { Consumer, ConsumerOptions, RecordsOf } from "./consumer.ts";
import type { ClientLogger } from "./diagnostics.ts";
import type {
  CloseOptions,
  OutgoingRecord,
  Producer,
  ProducerOptions,
  RecordToSend,
  SendOptions,
  TransactionalProducerOptions,
} from "./producer.ts";
import type { Queue, QueueOptions } from "./queue.ts";
import type { SchemaRegistry, SchemaRegistryOptions } from "./schema-registry.ts";
import type { SaslOptions, TlsOptions } from "./security.ts";
import type { Bytes } from "./serde.ts";
import type { ReceivedKey, ReceivedValue, Topic } from "./topic.ts";
import type { TransactionalProducer } from "./transaction.ts";

/** Options for `new Client()`. */
export interface ClientOptions {
  /** Brokers as `host:port`, in an array or separated by commas. One reachable broker is enough. */
  readonly bootstrap: string | readonly string[];
  /** Identifies this application in the brokers' logs. Default: "sordini-client". */
  readonly clientId?: string;
  /**
   * Encrypts every connection. `true` trusts the CAs that Node trusts. A function is called for
   * each new connection, so that renewed certificates apply without a restart. Default: false.
   *
   * @example new Client({ bootstrap, tls: { ca: readFileSync("ca.pem") } });
   */
  readonly tls?: boolean | TlsOptions | (() => TlsOptions) | undefined;
  /**
   * Logs in on every connection, and again before a login expires. A failure is an
   * `AuthenticationError`.
   *
   * @example new Client({ bootstrap, tls, sasl: { mechanism: "plain", username, password } });
   */
  readonly sasl?: SaslOptions | undefined;
  /**
   * The registry for the serdes and for `schemaRegistry()`. Default: the one that is built into a
   * Sordini cluster. Kafka has none.
   *
   * @example new Client({ bootstrap, schemaRegistry: { url: "http://registry:8081" } });
   */
  readonly schemaRegistry?: SchemaRegistryOptions | undefined;
  /** How long the DNS lookup and the TCP handshake may take together. Default: 10 s. */
  readonly connectTimeoutMs?: number;
  /**
   * The timeout of an admin call or a consumer's initial lookups, including retries while brokers
   * are unreachable. Default: 30 s.
   */
  readonly requestTimeoutMs?: number;
  /**
   * The age at which a producer refreshes the metadata. Errors trigger an earlier refresh, and a
   * running consumer refreshes every two seconds. Default: 60 s.
   */
  readonly metadataMaxAgeMs?: number;
  /**
   * Receives messages about connections, leaders, rebalances, retries and transactions. Pass a pino
   * logger, or an object with the same methods. Without it, the client prints only the
   * warnings that need action, such as an outage or a failing handler, on stderr.
   */
  readonly logger?: ClientLogger | undefined;
}

/** Options for `client.request()`. @beta */
export interface RequestOptions<Answers extends Topic = Topic> {
  /** The topic to which the responder writes. It must differ from the topic of the command. */
  readonly answers: Answers;
  /** How long the whole call may take, including the send. Default: 30 s. */
  readonly timeoutMs?: number | undefined;
  /** Makes the call reject with `signal.reason`. The command may still run. */
  readonly signal?: AbortSignal | undefined;
}

/** The methods of `Client`. After `close`, those that create an object throw `CLIENT_CLOSED`. */
export interface ClientApi extends AsyncDisposable {
  /** @internal Lets Streams warn through the logger of this client, or else on stderr. */
  warnUser?(fields: Record<string, unknown>, message: string): void;
  /**
   * @internal Lets Streams publish no tracing events for its sends and transactions, and continue
   * its loop after an abort, because it keeps that transaction's work for the next one.
   */
  producer(
    options: TransactionalProducerOptions & { isTraced: false; keepsInput?: true },
  ): TransactionalProducer;
  /** @internal Lets Streams publish no tracing events for its sends. */
  producer(options: ProducerOptions & { isTraced: false }): Producer;
  /** Creates a producer that sends in transactions. Throws `INVALID_CONFIG` for a bad option. */
  producer(options: TransactionalProducerOptions): TransactionalProducer;
  /**
   * Creates a producer, which is cheap and need not be closed: producers with equal options share
   * their buffer and connections. Throws `INVALID_CONFIG` for a bad option.
   */
  producer(options?: ProducerOptions): Producer;
  /** Creates a consumer. Throws `INVALID_CONFIG` or `INVALID_GROUP_ID` for an invalid option. */
  consumer(options?: ConsumerOptions): Consumer;
  /** Opens a job queue on an existing topic. Throws like `consumer` for an invalid option. */
  queue<const T extends Topic>(topic: T, options?: QueueOptions): Queue<T>;
  /**
   * Sends a command with a new id in the header `sordini.request.id`, and resolves to the first
   * committed record in `answers` that has this header. Streams passes headers on, and any other
   * responder sends `headers: record.headers`. From its first call until `close`, the client reads
   * every partition of `answers`.
   *
   * Rejects like `Producer.send` if the command is refused. Rejects with `TimeoutError` at the
   * deadline, and with a consumer's error if `answers` cannot be read. The command may then still
   * run, unless the message says that it was not sent. @beta
   *
   * @example const { value } = await client.request(commands, { key, value: order }, { answers });
   */
  request<const T extends Topic, const Answers extends Topic>(
    commands: T,
    record: RecordToSend<T>,
    options: RequestOptions<Answers>,
  ): Promise<RecordsOf<Answers>>;
  /**
   * Returns a record as a producer would write it, with its schema ids, so that you can store it
   * and later call `producer.send(topic.name, encoded)`. Only the first call for a topic needs the
   * schema registry. Rejects with `SerializationError` for an invalid record, and with
   * `TimeoutError` if the registry is unavailable for `requestTimeoutMs`.
   */
  encode<const T extends Topic>(
    topic: T,
    record: RecordToSend<T>,
    options?: SendOptions,
  ): Promise<{
    key: Uint8Array | null;
    value: Uint8Array | null;
    headers: [name: string, value: Bytes | null][];
    timestampMs?: number;
    partition?: number;
  }>;
  /**
   * Returns the key and the value that a consumer would read from these bytes. It fetches each
   * schema once, and rejects like `encode`.
   */
  decode<const T extends Topic>(
    topic: T,
    record: OutgoingRecord,
    options?: SendOptions,
  ): Promise<{
    key: ReceivedKey<T> | null;
    value: ReceivedValue<T> | null;
    headers: [name: string, value: Bytes | null][];
  }>;
  /** Creates an admin client. */
  admin(): Admin;
  /** Returns the cluster's schema registry. */
  schemaRegistry(): SchemaRegistry;
  /**
   * Closes all consumers and queues, then rejects the waiting `request` calls, and closes all
   * producers (which flush first) and connections. Rejects only for an invalid option.
   */
  close(options?: CloseOptions): Promise<void>;
}
