import { errorCode, type Failure, failure, isFailure, type Offset } from "@sordini/base";
import {
  type BrokerApi,
  type PartitionDescription,
  type Pause,
  type TopicState,
  wideEntriesMin,
} from "@sordini/broker";
import {
  type clientService,
  EncodedMessage,
  encodedField,
  type ReceivedRequestOf,
  sordini,
} from "@sordini/rpc";
import { partitionsPerStep } from "../limits.ts";
import { needsMetadata } from "./needs-metadata.ts";
import { inTurns, refuseTwice } from "./wide-answers.ts";

type MetadataRequest = ReceivedRequestOf<typeof clientService.getMetadata>;

const { GetMetadataResponse, Topic } = sordini.client.v1;
const topicsField = 4;

/**
 * What clients of one listener are told of brokers and topics. Each topic is encoded once and kept
 * for as long as it stands, and so is the list of all of them: clients ask for the same again and
 * again, all of them at once when a leader moves.
 */
export class MetadataAnswers {
  readonly #broker: Pick<BrokerApi, "metadata" | "wide">;
  readonly #listener: string;
  readonly #encoded = new WeakMap<TopicState, Uint8Array>();
  #all: AllTopics | null = null;

  constructor(broker: Pick<BrokerApi, "metadata" | "wide">, listener: string) {
    this.#broker = broker;
    this.#listener = listener;
  }

  async answer(request: MetadataRequest, caller: string): Promise<EncodedMessage> {
    const { metadata } = this.#broker;
    needsMetadata(this.#broker);
    // As it is now: what is looked up later may be newer, and may be called older than it is.
    const { metadataOffset } = metadata;
    if (request.allTopics) return this.#message(metadataOffset, [await this.#allTopics()]);
    refuseTwice(request.topics);
    return this.#message(metadataOffset, await this.#named(request.topics, caller));
  }

  #message(metadataOffset: Offset, topics: readonly Uint8Array[]): EncodedMessage {
    const { clusterId, controllerId } = this.#broker.metadata;
    const brokers = brokersOn(this.#broker, this.#listener);
    const head = { clusterId, controllerId, metadataOffset, brokers };
    return new EncodedMessage([GetMetadataResponse.encode(head).finish(), ...topics]);
  }

  /** Whoever asks while it is being made waits for the same. */
  #allTopics(): Promise<Uint8Array> {
    const { version } = this.#broker.metadata;
    if (this.#all?.version !== version) {
      const all = { version, bytes: this.#encodeAll() };
      this.#all = all;
      all.bytes.catch(() => {
        if (this.#all === all) this.#all = null;
      });
    }
    return this.#all.bytes;
  }

  async #encodeAll(): Promise<Uint8Array> {
    const topics = this.#broker.metadata.topics();
    const entries = Math.ceil(topics.reduce((sum, topic) => sum + this.#costOf(topic), 0));
    return inTurns({ wide: this.#broker.wide, caller: ownCaller, entries }, async (pause) => {
      const encoded: Uint8Array[] = [];
      for (const topic of topics) encoded.push(await this.#encode(topic, pause));
      return Buffer.concat(encoded);
    });
  }

  async #named(names: readonly string[], caller: string): Promise<readonly Uint8Array[]> {
    return inTurns(
      { wide: this.#broker.wide, caller, entries: this.#costOfNamed(names) },
      async (pause) => {
        const encoded: Uint8Array[] = [];
        for (const name of names) {
          const topic = this.#lookUp(name);
          if (isFailure<TopicState>(topic)) encoded.push(encodeMissing(name, topic));
          else encoded.push(await this.#encode(topic, pause));
          await pause();
        }
        return encoded;
      },
    );
  }

  #costOfNamed(names: readonly string[]): number {
    if (names.length > wideEntriesMin) return names.length;
    const cost = names.reduce((sum, name) => {
      const topic = this.#lookUp(name);
      return sum + (isFailure<TopicState>(topic) ? 1 : this.#costOf(topic));
    }, 0);
    return Math.ceil(cost);
  }

  /** In partitions that are still to be encoded. */
  #costOf(topic: TopicState): number {
    return this.#encoded.has(topic) ? knownTopicCost : topic.partitions.size;
  }

  async #encode(topic: TopicState, pause: Pause): Promise<Uint8Array> {
    const known = this.#encoded.get(topic);
    if (known !== undefined) return known;
    const { name, topicId } = topic;
    const partitions = this.#broker.metadata.partitionsOf(topic);
    const parts = [Topic.encode({ name, topicId }).finish()];
    for (let from = 0; from < partitions.length; from += partitionsPerStep) {
      const step = partitions.slice(from, from + partitionsPerStep);
      parts.push(Topic.encode({ partitions: step.map(toMessage) }).finish());
      await pause();
    }
    const encoded = encodedField(topicsField, parts);
    this.#encoded.set(topic, encoded);
    return encoded;
  }

  #lookUp(name: string): TopicState | Failure {
    if (name !== "") return this.#broker.metadata.topicState(name);
    return failure("INVALID_TOPIC_EXCEPTION", "a topic has a name, and this one is empty");
  }
}

interface AllTopics {
  readonly version: object;
  readonly bytes: Promise<Uint8Array>;
}

/** The list of all topics is made for whoever asks next, on nobody's account. */
const ownCaller = "metadata";
/** To copy what is encoded costs some, too. */
const knownTopicCost = 0.1;

function encodeMissing(name: string, { error, message: errorMessage }: Failure): Uint8Array {
  const topic = Topic.encode({ name, errorCode: errorCode(error), errorMessage });
  return encodedField(topicsField, [topic.finish()]);
}

function toMessage({ partition, leader, leaderEpoch, replicas, isr }: PartitionDescription) {
  const members = { replicas: [...replicas], isr: [...isr] };
  return { partition, leaderId: leader, leaderEpoch, ...members };
}

/** The brokers that listen under `listener`, with their place on it. */
export function brokersOn(broker: Pick<BrokerApi, "metadata">, listener: string) {
  return broker.metadata.brokers().flatMap(({ nodeId, rack, fenced, endpoints }) => {
    const endpoint = endpoints.find((candidate) => candidate.listener === listener);
    if (endpoint === undefined) return [];
    return [{ nodeId, host: endpoint.host, port: endpoint.port, rack: rack ?? "", fenced }];
  });
}
