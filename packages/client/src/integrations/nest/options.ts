import { Logger } from "@nestjs/common";
import type { Deserializer, Serializer } from "@nestjs/microservices";
import type { ICustomPartitioner } from "@nestjs/microservices/external/kafka.interface.js";
import { BoundedMap } from "@sordini/base";
import {
  Client,
  type ClientLogger,
  type ClientOptions,
  type ConsumerOptions,
  type ProducerOptions,
  type RunOptions,
} from "../../index.ts";
import { checkClientOptions, checkOptionNames, invalid } from "../../options/options.ts";
import {
  type FailureFields,
  handlerFailed,
  printedFailures,
  type ReportFailure,
} from "../../run/failure-reports.ts";
import { realTime } from "../../runtime/real-time.ts";

/** The options that `SordiniServer` and `SordiniClientProxy` share. */
export interface TransportOptions {
  /** The options of the SDK's `Client`, which logs through Nest's logger by default. */
  readonly client: ClientOptions;
  /** The options of the SDK's producer. As in Nest, `autoCreateTopics` is true by default. */
  readonly producer?: ProducerOptions & {
    /** A kafkajs partitioner that uses only the key, such as `Partitioners.LegacyPartitioner`. */
    readonly createPartitioner?: ICustomPartitioner;
  };
  /** Appended to the client id and the group id, as in Nest. Default: "-server" or "-client". */
  readonly postfixId?: string;
  /** Turns a payload into `{ key, value, headers }`. Default: Nest's serializer for Kafka. */
  readonly serializer?: Serializer;
  /** Turns a parsed record into a packet. Default: Nest's deserializer for Kafka. */
  readonly deserializer?: Deserializer;
  /** The options of Nest's `KafkaParser`. */
  readonly parser?: { readonly keepBinary?: boolean; readonly maxMessageSize?: number };
}

/** The options of `SordiniServer`. */
export interface SordiniServerOptions extends TransportOptions {
  /**
   * The options of the SDK's consumer. As in Nest, `autoCreateTopics` is true by default. Unless
   * `from` is set, a new group gets all stored events, but only the requests sent after `listen`.
   */
  readonly consumer?: Omit<ConsumerOptions, "group"> & {
    /** As in Nest, "billing" means the group "billing-server". Default: "nestjs-group". */
    readonly groupId?: string;
  };
  /**
   * The options of `consumer.run`. By default, a failed event is retried until it succeeds, or has
   * five attempts if there is a `deadLetter` topic.
   */
  readonly run?: Omit<RunOptions, "signal">;
  /** How many milliseconds a shutdown waits for observables that still reply. Default: 10 s. */
  readonly gracePeriod?: number;
  /**
   * Called when the consumer has stopped with an error. By default the error is an unhandled
   * rejection, so that the process ends rather than runs without its consumer.
   */
  readonly onConsumerError?: (error: Error) => void;
}

/** The options of `SordiniClientProxy`. */
export interface SordiniClientProxyOptions extends TransportOptions {
  /** How long a request waits for each reply before a `TimeoutError`. Default: 5 minutes. */
  readonly replyTimeoutMs?: number;
}

const reportedGroupsMax = 1_000;
const sharedNames = ["client", "producer", "postfixId", "serializer", "deserializer", "parser"];

/** What to do about options of Nest's own transport. */
const advice: Readonly<Record<string, string>> = {
  consumer: "remove it, because replies are read without a group",
  producerOnlyMode: "remove it, because only requests start a consumer",
  send: "pass acks and compression in producer",
  subscribe: 'remove it, because a new group gets all events unless consumer.from is "latest"',
};

/** Throws INVALID_CONFIG for an option that is neither shared nor one of `names`. */
export function checkTransportOptions(
  options: TransportOptions,
  subject: string,
  names: readonly string[],
): void {
  for (const name of Object.keys(options ?? {})) {
    if (names.includes(name) || !Object.hasOwn(advice, name)) continue;
    throw invalid(`Unsupported option ${name} for ${subject}: ${advice[name]}`);
  }
  checkOptionNames(options, { subject, known: [...sharedNames, ...names], required: ["client"] });
  checkClientOptions(options.client);
}

/** Creates a client with the id that Nest's transport would use, so that its quotas still apply. */
export function createTransportClient(options: TransportOptions, defaultPostfix: string): Client {
  const { client, postfixId = defaultPostfix } = options;
  return createClient({ ...client, clientId: (client.clientId || "nestjs-consumer") + postfixId });
}

/** Creates a client that logs through Nest's logger by default. */
export function createClient(options: ClientOptions): Client {
  const nest = new Logger("Sordini");
  // The application has not chosen this logger, so it gets failures as stderr would.
  const reports = new BoundedMap<string, ReportFailure>(reportedGroupsMax);
  const reportFailure: ReportFailure = (fields) => {
    const report =
      reports.get(fields.group) ?? printedFailures(realTime.clock, (line) => nest.error(line));
    reports.set(fields.group, report);
    report(fields);
  };
  const logger: ClientLogger = {
    debug: (fields, message) => nest.verbose({ message, ...fields }),
    info: (fields, message) => nest.log({ message, ...fields }),
    warn: (fields, message) => {
      if (message === handlerFailed) reportFailure(fields as unknown as FailureFields);
      else nest.warn({ message, ...fields });
    },
  };
  return new Client({ logger, ...options });
}
