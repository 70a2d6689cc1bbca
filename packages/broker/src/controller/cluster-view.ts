import {
  bounded,
  type Failure,
  failure,
  type Millis,
  type NodeId,
  type Offset,
  quoted,
  type TopicId,
  type Uuid,
} from "@sordini/base";
import {
  brokersOf,
  checkConfigResource,
  type ConfigDefaults,
  type ConfigResource,
  configsOf,
  type DescribedConfig,
  describeConfigs,
  type DynamicKey,
  type DynamicValue,
  emptyImage,
  groupConfigValue,
  type Image,
  metadataVersionOf,
  partitionOf,
  type PartitionRef,
  partitionsOf,
  type PartitionState,
  serverConfigValue,
  topicByName,
  type TopicImage,
  topicsOf,
} from "@sordini/metadata";
import type {
  BrokerDescription,
  MetadataView,
  PartitionFailure,
  TopicDescription,
  TopicState,
} from "../api.ts";
import type { ActiveController } from "./active-controller.ts";
import type { Endpoint } from "../ports.ts";

/** Kept, since to sort thousands of names takes longer than most answers that need them. */
interface SortedTopics {
  readonly topics: Image["topics"];
  readonly states: readonly TopicImage[];
}

/** Holds the newest metadata image and answers what listeners and request paths ask of it. */
export class ClusterView implements MetadataView {
  readonly clusterId: Uuid;
  readonly #active: ActiveController;
  readonly #configs: ConfigDefaults;
  /** Replaced as a whole by the metadata feed (I12: never by an older one). */
  image: Image = emptyImage;
  metadataOffset: Offset = 0;
  /**
   * False until the image holds all that was committed when this process first reached a
   * controller. What is missing before that may only not have come yet (B24), so it is not denied.
   */
  isCaughtUp = false;
  #sorted: SortedTopics | null = null;

  constructor(clusterId: Uuid, active: ActiveController, configs: ConfigDefaults) {
    this.clusterId = clusterId;
    this.#active = active;
    this.#configs = configs;
  }

  get controllerId(): NodeId {
    return this.#active.known;
  }

  get metadataVersion(): number {
    return metadataVersionOf(this.image);
  }

  get isEmpty(): boolean {
    return this.image.brokers.size === 0;
  }

  brokers(): readonly BrokerDescription[] {
    return brokersOf(this.image).map(({ brokerId, rack, fenced, endpoints }) => ({
      nodeId: brokerId,
      rack,
      fenced,
      endpoints,
    }));
  }

  get version(): object {
    return this.image;
  }

  topics(): readonly TopicState[] {
    if (this.#sorted?.topics !== this.image.topics) {
      this.#sorted = { topics: this.image.topics, states: topicsOf(this.image) };
    }
    return this.#sorted.states;
  }

  topicState(name: string): TopicState | Failure {
    return topicByName(this.image, name) ?? this.#unknownTopic(name);
  }

  partitionsOf(topic: TopicState): readonly PartitionState[] {
    return partitionsOf(topic as TopicImage);
  }

  topic(name: string): TopicDescription | Failure {
    const topic = topicByName(this.image, name);
    if (topic !== undefined) return this.#describe(topic);
    return this.#unknownTopic(name);
  }

  topicById(topicId: TopicId): TopicDescription | Failure {
    const topic = this.image.topics.get(topicId);
    if (topic !== undefined) return this.#describe(topic);
    return this.#unknownTopicId(topicId);
  }

  topicName(topicId: TopicId): string | undefined {
    return this.image.topics.get(topicId)?.name;
  }

  configsOf(resource: ConfigResource): readonly DescribedConfig[] | Failure {
    const { type, name } = resource;
    const { brokerId, staticConfigs } = this.#configs;
    if (type === "topic" && !this.image.topicIds.has(name)) return this.#unknownTopic(name);
    const refused = checkConfigResource(this.image, resource);
    if (refused !== null) return refused;
    // A topic's settings are told alike by every broker.
    if (type !== "broker") return describeConfigs(this.image, resource, { staticConfigs });
    if (name === String(brokerId)) return describeConfigs(this.image, resource, this.#configs);
    const what = `this is broker ${brokerId}, and only broker ${name} knows its server.properties`;
    return failure("INVALID_REQUEST", `${what}: ask that one`);
  }

  topicDefaults(): readonly DescribedConfig[] {
    const { staticConfigs } = this.#configs;
    // No topic has the empty name, so no topic's overrides apply.
    return describeConfigs(this.image, { type: "topic", name: "" }, { staticConfigs });
  }

  get controllerListenerName(): string {
    const names = this.#configs.staticConfigs.get("controller.listener.names") ?? "CONTROLLER";
    return (names.split(",")[0] as string).trim().toUpperCase();
  }

  configuredGroups(): readonly string[] {
    const resources = [...this.image.configs.values()].map(({ resource }) => resource);
    return resources.flatMap(({ type, name }) => (type === "group" ? [name] : [])).sort();
  }

  consumerSessionTimeoutMs(groupId: string): Millis {
    const own = groupConfigValue(this.image, { groupId, key: "consumer.session.timeout.ms" });
    return own ?? this.setting("group.consumer.session.timeout.ms");
  }

  setting<K extends DynamicKey>(key: K): DynamicValue<K> {
    return serverConfigValue(this.image, key, this.#configs);
  }

  /** Whether the metadata names this broker as the partition's leader. */
  isLeader(ref: PartitionRef): boolean {
    return partitionOf(this.image, ref)?.leader === this.#configs.brokerId;
  }

  endpointOf(nodeId: NodeId, listener: string): Endpoint | undefined {
    const endpoints = this.image.brokers.get(nodeId)?.endpoints;
    return endpoints?.find((endpoint) => endpoint.listener === listener);
  }

  /** Why this broker, which has no replica that leads, cannot serve the partition. */
  notLeaderError({ topicId, partition }: PartitionRef): PartitionFailure {
    const topic = this.image.topics.get(topicId);
    if (topic === undefined) return this.#unknownTopicId(topicId);
    if (!topic.partitions.has(partition)) {
      if (!this.isCaughtUp) return startingUp();
      const what = `topic "${topic.name}" has ${topic.partitions.size} partitions, no ${partition}`;
      return failure("UNKNOWN_TOPIC_OR_PARTITION", what);
    }
    const what = `this broker does not lead partition ${partition} of "${topic.name}"`;
    return this.withLeader(failure("NOT_LEADER_OR_FOLLOWER", what), { topicId, partition });
  }

  /** Adds the partition's leader, where there is one, so that the client can go there at once. */
  withLeader(why: Failure, ref: PartitionRef): PartitionFailure {
    const state = partitionOf(this.image, ref);
    if (state === undefined || state.leader < 0) return why;
    const currentLeader = { leaderId: state.leader, leaderEpoch: state.leaderEpoch };
    return { error: why.error, message: why.message, currentLeader };
  }

  #unknownTopic(name: string): Failure {
    if (!this.isCaughtUp) return startingUp();
    return failure("UNKNOWN_TOPIC_OR_PARTITION", `there is no topic ${quoted(name)}`);
  }

  #unknownTopicId(topicId: TopicId): Failure {
    if (!this.isCaughtUp) return startingUp();
    return failure("UNKNOWN_TOPIC_ID", `there is no topic with the id ${bounded(topicId)}`);
  }

  #describe(topic: TopicImage): TopicDescription {
    return {
      name: topic.name,
      topicId: topic.topicId,
      partitions: this.partitionsOf(topic),
      configs: new Map(configsOf(this.image, { type: "topic", name: topic.name })),
    };
  }
}

/** Retriable, and sends clients to look for the leader again. */
function startingUp(): Failure {
  const what = "this broker is starting and does not know every topic yet";
  return failure("LEADER_NOT_AVAILABLE", what);
}
