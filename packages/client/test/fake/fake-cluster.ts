import { hash } from "node:crypto";
import { errorCode, type ErrorName } from "@sordini/base";
import type { apis, RequestOf, ResponseOf } from "@sordini/wire";
import { FakeBroker } from "./fake-broker.ts";
import { FakeCoordinator } from "./fake-coordinator.ts";
import { FakeLog } from "./fake-log.ts";

type MetadataRequest = RequestOf<typeof apis.metadata>;
type MetadataResponse = ResponseOf<typeof apis.metadata>;

/** What a broker does with one partition of a produce request. */
export type ProduceVerdict =
  | "append"
  /** Appends but never responds. */
  | "swallow"
  /** Neither appends nor responds. */
  | "ignore"
  /** Appends, then closes the connection. */
  | "appendAndDrop"
  /** Closes the connection. */
  | "drop"
  | { readonly error: ErrorName; readonly withLeader?: boolean };

export interface SeenProduce {
  readonly brokerId: number;
  readonly partition: number;
  readonly batch: Uint8Array;
  readonly timeoutMs: number;
  /** How many produce requests this broker has seen, this one included. */
  readonly requestNumber: number;
}

export interface FakeTopic {
  readonly name: string;
  topicId: string;
  readonly partitions: FakeLog[];
}

/**
 * In-process fake brokers on real sockets. They implement just enough for a client, and have hooks
 * to inject failures.
 */
export class FakeCluster {
  readonly brokers: FakeBroker[] = [];
  readonly coordinator = new FakeCoordinator();
  readonly topics = new Map<string, FakeTopic>();
  /** Called for each partition of each produce request. */
  onProduce: (seen: SeenProduce) => ProduceVerdict | Promise<ProduceVerdict> = () => "append";
  /** Called for each metadata request. Returning an error name closes the connection. */
  onMetadata: (brokerId: number) => ErrorName | null = () => null;
  /** Called for each partition whose records are to be deleted. */
  onDeletion: (brokerId: number, log: FakeLog) => ErrorName | null | Promise<ErrorName | null> = (
    brokerId,
    { leaderId },
  ) => (brokerId === leaderId ? null : "NOT_LEADER_OR_FOLLOWER");
  /** By broker id, the stale leader that this broker reports for every partition. */
  readonly staleLeaders = new Map<number, number>();
  /** By broker id, the stale topics that a lagging broker reports. */
  readonly laggingTopics = new Map<number, ReadonlyMap<string, FakeTopic>>();
  /** By broker id, a wrong port for metadata to advertise. */
  readonly advertisedPorts = new Map<number, number>();
  produceThrottleMs = 0;
  nextProducerId = 0;
  /** The error to return for producer id requests. */
  producersRefused: ErrorName | null = null;
  /** The requests about topics. Each new connection also asks for only the cluster's id. */
  metadataRequests = 0;
  /** The largest number of topics in one request. */
  entriesMax = 0;
  /** Every position that a Fetch request named, in order. */
  readonly assignments: { brokerId: number; partition: number; offset: number }[] = [];
  #metadataOffset = 1;
  readonly #deleted = new Map<string, FakeTopic>();
  pushedBytes = 0;

  static async start(brokerCount: number): Promise<FakeCluster> {
    const cluster = new FakeCluster();
    for (let nodeId = 0; nodeId < brokerCount; nodeId++) {
      const broker = new FakeBroker(cluster, nodeId);
      cluster.brokers.push(broker);
      await broker.listen();
    }
    return cluster;
  }

  get bootstrap(): string {
    return this.brokers.map(({ address }) => address).join(",");
  }

  /** Creates or recreates a topic. Partition p is led by broker p modulo the broker count. */
  createTopic(name: string, partitionCount: number): FakeTopic {
    const partitions = Array.from(
      { length: partitionCount },
      (_, partition) => new FakeLog(partition % this.brokers.length),
    );
    const before = this.topics.get(name) ?? this.#deleted.get(name);
    const topicId = fakeTopicId(before?.topicId ?? name);
    const topic = { name, topicId, partitions };
    this.#metadataOffset++;
    this.topics.set(name, topic);
    this.pumpAll();
    return topic;
  }

  log(name: string, partition = 0): FakeLog {
    return this.topics.get(name)?.partitions[partition] as FakeLog;
  }

  find(topicId: string, partition: number): FakeLog | undefined {
    const topic = [...this.topics.values()].find((candidate) => candidate.topicId === topicId);
    return topic?.partitions[partition];
  }

  /** Returns false if the topic does not exist. */
  deleteTopic(name: string): boolean {
    const topic = this.topics.get(name);
    if (topic === undefined) return false;
    this.#deleted.set(name, topic);
    this.topics.delete(name);
    this.pumpAll();
    return true;
  }

  /** Changes a partition's leader. The old leader then responds with a leader hint. */
  moveLeader(name: string, partition: number, leaderId: number): void {
    const log = this.log(name, partition);
    log.leaderId = leaderId;
    log.leaderEpoch++;
    this.pumpAll();
  }

  /** Pushes new batches and errors to all consumers. */
  pumpAll(): void {
    for (const broker of this.brokers) broker.pump();
  }

  addPartition(name: string): FakeLog {
    const log = new FakeLog(0);
    this.topics.get(name)?.partitions.push(log);
    return log;
  }

  broker(nodeId: number): FakeBroker {
    return this.brokers[nodeId] as FakeBroker;
  }

  /** Handles Metadata. Returns null if the connection should be closed. */
  describe(brokerId: number, { topics }: MetadataRequest): MetadataResponse | null {
    if (topics?.length !== 0) this.metadataRequests++;
    this.count(topics ?? []);
    if (this.onMetadata(brokerId) !== null) return null;
    const lagging = this.laggingTopics.get(brokerId);
    const names = topics?.map(({ name }) => name ?? "") ?? [...this.topics.keys()];
    return {
      clusterId: this.broker(brokerId).clusterId,
      controllerId: 0,
      metadataOffset: lagging === undefined ? this.#metadataOffset : 1,
      brokers: this.brokers.map(({ nodeId, port }) => ({
        nodeId,
        host: "127.0.0.1",
        port: this.advertisedPorts.get(nodeId) ?? port,
      })),
      topics: names.map((name) => this.#describeTopic(name, brokerId)),
    };
  }

  count<T>(entries: readonly T[]): readonly T[] {
    this.entriesMax = Math.max(this.entriesMax, entries.length);
    return entries;
  }

  #describeTopic(name: string, brokerId: number) {
    const topic = (this.laggingTopics.get(brokerId) ?? this.topics).get(name);
    if (topic === undefined) {
      const code = errorCode("UNKNOWN_TOPIC_OR_PARTITION");
      return { name, errorCode: code, errorMessage: `there is no topic "${name}"`, partitions: [] };
    }
    return {
      name,
      errorCode: 0,
      topicId: topic.topicId,
      partitions: topic.partitions.map(({ leaderId, leaderEpoch, isr }, partition) => {
        const stale = this.staleLeaders.get(brokerId);
        const description = {
          errorCode: 0,
          partitionIndex: partition,
          replicaNodes: [0],
          isrNodes: isr,
        };
        if (stale !== undefined) return { ...description, leaderId: stale, leaderEpoch: 0 };
        return { ...description, leaderId, leaderEpoch };
      }),
    };
  }

  close(): void {
    for (const broker of this.brokers) broker.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

/** Returns the id of the first topic with a name, or the id that follows an earlier one. */
export function fakeTopicId(nameOrEarlierId: string): string {
  return hash("md5", nameOrEarlierId, "base64url");
}
