import { errorCode, type Failure, isFailure } from "@sordini/base";
import {
  type BrokerApi,
  chunksOf,
  mapInSlices,
  type MissingTopic,
  type PartitionDescription,
  type Pause,
  type RequestContext,
  topicCreationsMax,
  type TopicSelector,
  type TopicState,
} from "@sordini/broker";
import {
  type clientService,
  EncodedMessage,
  encodedField,
  type ReceivedRequestOf,
  sordini,
} from "@sordini/rpc";
import { entriesPerStepMax } from "../limits.ts";
import { orThrow, requireDistinct, requireMetadata } from "../translate/refuse.ts";

type MetadataRequest = ReceivedRequestOf<typeof clientService.getMetadata>;
type Broker = Pick<BrokerApi, "metadata" | "describeTopics" | "autoCreateTopics">;
type Topics = readonly (TopicState | MissingTopic)[];
/** For each topic that was to be created, why the caller may not create it, or null. */
type Denials = ReadonlyMap<string | null, Failure | null>;

const { GetMetadataResponse, Topic } = sordini.client.v1;
const topicsField = 4;
/** The cost of copying a topic that is already encoded, in partitions. */
const cachedTopicCost = 0.1;

/**
 * Implements GetMetadata. Clients request the same topics repeatedly, and all at the same time when
 * a leader moves. The encoding of each topic, and of the list of all topics, is therefore cached
 * until it changes.
 */
export class MetadataResponses {
  readonly #broker: Broker;
  readonly #cache = new WeakMap<TopicState | Topics, Uint8Array>();
  /** A request for all topics that is in progress. Others wait until it has filled the cache. */
  #filling: Promise<unknown> | null = null;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  async respond(request: MetadataRequest, context: RequestContext): Promise<EncodedMessage> {
    const { metadata } = this.#broker;
    requireMetadata(this.#broker);
    const denials = request.autoCreate ? await this.#createMissing(request.topics, context) : null;
    // The offset is read first, so that it never claims newer metadata than the response has.
    const { metadataOffset } = metadata;
    const topics = request.allTopics
      ? await this.#allTopics(context)
      : await this.#namedTopics(request.topics, context, denials);
    const { clusterId, controllerId } = metadata;
    const brokers = metadata.brokers().flatMap(({ nodeId, rack, fenced, endpoints }) => {
      const endpoint = endpoints.find(({ listener }) => listener === context.caller.listener);
      return endpoint === undefined ? [] : [{ nodeId, rack, fenced, ...endpoint }];
    });
    const head = GetMetadataResponse.encode({ clusterId, controllerId, metadataOffset, brokers });
    return new EncodedMessage([head.finish(), orThrow(topics)]);
  }

  async #allTopics(context: RequestContext) {
    if (this.#filling !== null) {
      await this.#filling;
      return this.#describe(null, context);
    }
    const described = this.#describe(null, context);
    this.#filling = described;
    return described.finally(() => (this.#filling = null));
  }

  #namedTopics(names: readonly string[], context: RequestContext, denials: Denials | null) {
    return this.#describe(selectorsOf(names), context, denials);
  }

  /** Creates as many missing topics as one request may, as a Kafka Metadata request does. */
  async #createMissing(names: readonly string[], context: RequestContext): Promise<Denials> {
    const found = await this.#broker.describeTopics({ topics: selectorsOf(names) }, context);
    const missing = orThrow(found)
      .filter((topic) => isFailure(topic) && topic.error === "UNKNOWN_TOPIC_OR_PARTITION")
      .slice(0, topicCreationsMax)
      .map(({ name }) => name ?? "");
    if (missing.length === 0) return new Map();
    const results = orThrow(await this.#broker.autoCreateTopics(missing, context));
    return new Map(missing.map((name, index) => [name, results[index] ?? null]));
  }

  #describe(
    topics: readonly TopicSelector[] | null,
    context: RequestContext,
    denials: Denials | null = null,
  ) {
    const encodingCost = (found: readonly TopicState[]) => this.#costOf(found);
    return this.#broker.describeTopics({ topics, encodingCost }, context, (found, pause) =>
      this.#encodeAll(denials === null ? found : withDenials(found, denials), pause),
    );
  }

  #costOf(topics: readonly TopicState[]): number {
    if (this.#cache.has(topics)) return 0;
    const costOf = (topic: TopicState) =>
      this.#cache.has(topic) ? cachedTopicCost : topic.partitions.size;
    return Math.ceil(topics.reduce((sum, topic) => sum + costOf(topic), 0));
  }

  /** The list of all topics is the same array until a topic changes, so it can be a cache key. */
  async #encodeAll(topics: Topics, pause: Pause): Promise<Uint8Array> {
    const cached = this.#cache.get(topics);
    if (cached !== undefined) return cached;
    const parts = await mapInSlices(topics, pause, (topic) => {
      if (isFailure<TopicState>(topic)) return encodeMissing(topic);
      return this.#cache.get(topic) ?? this.#encode(topic, pause);
    });
    const encoded = parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
    this.#cache.set(topics, encoded);
    return encoded;
  }

  async #encode(topic: TopicState, pause: Pause): Promise<Uint8Array> {
    const { name, topicId } = topic;
    const chunks = chunksOf(this.#broker.metadata.partitionsOf(topic), entriesPerStepMax);
    const parts = await mapInSlices(chunks, pause, (chunk) =>
      Topic.encode({ partitions: chunk.map(toMessage) }).finish(),
    );
    const encoded = encodedField(topicsField, [Topic.encode({ name, topicId }).finish(), ...parts]);
    this.#cache.set(topic, encoded);
    return encoded;
  }
}

function selectorsOf(names: readonly string[]): TopicSelector[] {
  requireDistinct(names);
  return names.map((name) => ({ name, topicId: null }));
}

function withDenials(topics: Topics, denials: Denials): Topics {
  return topics.map((topic) =>
    isFailure<TopicState>(topic) ? { ...topic, ...denials.get(topic.name) } : topic,
  );
}

function encodeMissing({ name, error, message: errorMessage }: MissingTopic): Uint8Array {
  const topic = Topic.encode({ name, errorCode: errorCode(error), errorMessage });
  return encodedField(topicsField, [topic.finish()]);
}

function toMessage(description: PartitionDescription) {
  const { partition, leader: leaderId, leaderEpoch, replicas, isr, reassignment } = description;
  const { elr = [], lastKnownElr = [] } = description;
  const message = {
    partition,
    leaderId,
    leaderEpoch,
    replicas: [...replicas],
    isr: [...isr],
    elr: [...elr],
    lastKnownElr: [...lastKnownElr],
  };
  if (reassignment === undefined) return message;
  return { ...message, adding: [...reassignment.adding], removing: [...reassignment.removing] };
}
