import { errorName, type NodeId, type Offset, type TopicId } from "@sordini/base";
import { topicByName } from "@sordini/metadata";
import { apis } from "@sordini/wire";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { KafkaSocket } from "../../network/kafka-socket.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import type { Recorder } from "../recorder.ts";
import { permanentTopic } from "../topics.ts";
import { PartitionRequests, type PartitionRequestsOptions } from "./partition-requests.ts";

const adminTimeoutMs = 1_500;
const socketTimeoutMs = 4_000;

/**
 * A client that speaks Kafka's protocol to the production listener and pipelines its requests. It
 * runs `shape.kafkaRounds` rounds, which bounds its cost.
 *
 * It owns one topic at a time. A request with an unknown outcome may still take effect later, so
 * the client then abandons the topic to the final readers and continues with a new name.
 */
export class KafkaLoad extends LoadLoop {
  readonly #cluster: SimCluster;
  readonly #recorder: Recorder;
  readonly #client: ClusterClient;
  #rounds = 0;
  #socketCount = 0;
  /** The connections of the current round. */
  readonly #sockets: KafkaSocket[] = [];
  #names = 0;
  #topic = this.#newName();
  /** The id of `#topic` while it is known to exist with one partition. */
  #growableId: TopicId | null = null;
  #permanentOffset: Offset = 0;
  #onImage: (() => void) | null = null;

  constructor(cluster: SimCluster, recorder: Recorder) {
    super();
    this.#cluster = cluster;
    this.#recorder = recorder;
    this.#client = new ClusterClient(cluster);
    cluster.onImage(() => this.#onImage?.());
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    if (this.#rounds++ >= this.#cluster.shape.kafkaRounds) return this.stop();
    await process.sleep(chance.within(0, 400));
    if (this.isStopped) return;
    const round = chance.pick([
      () => this.#recreateAndUse(),
      () => this.#createAndRace(),
      () => this.#growAndRace(),
      () => this.#usePermanent(),
    ]);
    this.#recorder.pending += 1;
    await round();
    for (const socket of this.#sockets.splice(0)) {
      socket.close();
      if (socket.wasInterrupted) this.#abandonTopic();
    }
    this.#recorder.pending -= 1;
  }

  /** Sends DeleteTopics, CreateTopics and requests for the new topic on one connection. */
  async #recreateAndUse(): Promise<void> {
    const brokerId = this.#client.chance.pick(this.#cluster.brokerIds);
    const socket = this.#connect(brokerId);
    const topic = this.#topic;
    const replaced = this.#replace(socket, { topic, leader: brokerId });
    const requests = this.#queueRequests({ socket, brokerId, topic, partition: 0 });
    socket.flush();
    const topicId = await replaced;
    await requests.finish(topicId === null ? null : { topicId, leaderEpoch: 0, isNew: true });
  }

  /** Creates a topic through any broker and writes to its leader as early as a client could. */
  async #createAndRace(): Promise<void> {
    const { chance } = this.#client;
    const socket = this.#connect(chance.pick(this.#cluster.brokerIds));
    const topic = this.#newName();
    const replaced = this.#replace(socket, { topic, leader: chance.pick(this.#cluster.brokerIds) });
    socket.flush();
    await this.#useOnceCommitted({ topic, partition: 0 }, replaced);
    await replaced;
  }

  /** Adds a partition and immediately writes to it by topic id, since the name may be reused. */
  async #growAndRace(): Promise<void> {
    const [topic, topicId] = [this.#topic, this.#growableId];
    if (topicId === null) return this.#recreateAndUse();
    this.#growableId = null;
    const socket = this.#connect(this.#client.chance.pick(this.#cluster.brokerIds));
    const topics = [{ name: topic, count: 2, assignments: null }];
    const request = { topics, timeoutMs: adminTimeoutMs, validateOnly: false };
    const grown = socket.request(apis.createPartitions, 3, request);
    socket.flush();
    await this.#useOnceCommitted({ topic, topicId, partition: 1 }, grown);
    if ((await grown)?.results[0]?.errorCode !== 0) this.#abandonTopic();
  }

  /** Writes to a partition that the other workloads use, too. */
  async #usePermanent(): Promise<void> {
    const state = topicByName(this.#cluster.image, permanentTopic)?.partitions.get(0);
    if (state === undefined || state.leader < 0) return;
    const { leader: brokerId, topicId } = state;
    const replicas = [...(this.#cluster.brokerAt(brokerId)?.replicas ?? [])];
    const own = replicas.find(({ ref }) => ref.topicId === topicId && ref.partition === 0);
    const leaderEpoch = own?.replica.leaderEpoch ?? -1;
    const socket = this.#connect(brokerId);
    const target = { socket, brokerId, topic: permanentTopic, partition: 0 };
    const requests = this.#queueRequests(target, this.#permanentOffset);
    socket.flush();
    const end = await requests.finish({ topicId, leaderEpoch, isNew: false });
    this.#permanentOffset = end ?? this.#permanentOffset;
  }

  /**
   * Sends requests to a new partition's leader as soon as the partition is committed. From then on
   * the fastest broker may name that leader in a Metadata response.
   */
  async #useOnceCommitted(
    target: Pick<PartitionRequestsOptions, "topic" | "topicId" | "partition">,
    creation: Promise<unknown>,
  ): Promise<void> {
    const find = () =>
      topicByName(this.#cluster.image, target.topic)?.partitions.get(target.partition);
    const committed = new Promise<void>((resolve) => {
      this.#onImage = () => {
        if (find() !== undefined) this.#client.process.soon(resolve);
      };
    });
    await Promise.race([committed, creation]);
    this.#onImage = null;
    const state = find();
    if (state === undefined || state.leader < 0) return;
    const { leader: brokerId, topicId, leaderEpoch } = state;
    const socket = this.#connect(brokerId);
    const requests = this.#queueRequests({ ...target, socket, brokerId });
    socket.flush();
    await requests.finish({ topicId, leaderEpoch, isNew: true });
  }

  /**
   * Queues DeleteTopics for the current topic, CreateTopics for `topic`, and sometimes Metadata.
   * Resolves to the id of the new topic, or to null if either outcome is not certain.
   */
  async #replace(
    socket: KafkaSocket,
    { topic: name, leader }: { readonly topic: string; readonly leader: NodeId },
  ): Promise<TopicId | null> {
    const timeoutMs = adminTimeoutMs;
    const assignments = [{ partitionIndex: 0, brokerIds: this.#replicasWithLeader(leader) }];
    const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    const [deleted, created, metadata] = await Promise.all([
      socket.request(apis.deleteTopics, 5, { topicNames: [this.#topic], timeoutMs }),
      socket.request(apis.createTopics, 7, { topics, timeoutMs }),
      this.#client.chance.isHit(0.3)
        ? socket.request(apis.metadata, 12, { topics: [{ name }], allowAutoTopicCreation: false })
        : null,
    ]);
    const deletion = errorName(deleted?.responses[0]?.errorCode ?? -1);
    const creation = errorName(created?.topics[0]?.errorCode ?? -1);
    const isGone = deletion === "NONE" || deletion === "UNKNOWN_TOPIC_OR_PARTITION";
    if (isGone && creation === "TOPIC_ALREADY_EXISTS") {
      throw new InvariantViolation("RequestOrder", `CreateTopics found ${name} after its deletion`);
    }
    const topicId = isGone && creation === "NONE" ? (created?.topics[0]?.topicId ?? null) : null;
    const shown = metadata?.topics[0];
    if (topicId !== null && shown !== undefined && shown.topicId !== topicId) {
      throw new InvariantViolation("RequestOrder", `Metadata lacks ${name} after its creation`);
    }
    this.#topic = topicId === null ? this.#newName() : name;
    this.#growableId = topicId;
    return topicId;
  }

  #replicasWithLeader(leader: NodeId): NodeId[] {
    const { brokerIds, shape } = this.#cluster;
    const first = brokerIds.indexOf(leader);
    return [...brokerIds, ...brokerIds].slice(first, first + shape.replicationFactor);
  }

  #queueRequests(
    target: Omit<PartitionRequestsOptions, "client" | "recorder" | "fetchOffset">,
    fetchOffset: Offset = 0,
  ): PartitionRequests {
    const recorder = this.#recorder;
    return new PartitionRequests({ ...target, client: this.#client, recorder, fetchOffset });
  }

  #connect(brokerId: NodeId): KafkaSocket {
    const { process, chance } = this.#client;
    const socket = new KafkaSocket({
      network: this.#cluster.network,
      process,
      chance,
      brokerId,
      address: `kafka-client:${this.#socketCount++}`,
      endpoint: () => this.#cluster.node(brokerId).kafkaEndpoint(),
      timeoutMs: socketTimeoutMs,
    });
    this.#sockets.push(socket);
    return socket;
  }

  #abandonTopic(): void {
    this.#topic = this.#newName();
    this.#growableId = null;
  }

  #newName(): string {
    return `kafka-${this.#names++}`;
  }
}
