import { errorCode, type ErrorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { FakeListener } from "./fake-listener.ts";
import { serveProducers } from "./fake-produce.ts";
import type { FakeCluster } from "./fake-cluster.ts";
import { FakeFetches } from "./fake-fetches.ts";
import { serveAdmins } from "./fake-admin.ts";

export class FakeBroker {
  readonly #cluster: FakeCluster;
  readonly #nodeId: number;
  readonly fetches: FakeFetches;
  readonly listener = new FakeListener();
  clusterId = "fake";
  /** The number of produce requests received. */
  requestCount = 0;

  constructor(cluster: FakeCluster, nodeId: number) {
    this.#cluster = cluster;
    this.#nodeId = nodeId;
    serveAdmins(cluster, this);
    serveProducers(cluster, this);
    this.fetches = new FakeFetches(cluster, this);
    this.#serveLookups();
  }

  #serveLookups(): void {
    const cluster = this.#cluster;
    this.listener.serve(apis.metadata, (request, { socket }) => {
      const response = cluster.describe(this.#nodeId, request);
      if (response === null) socket.destroy();
      return response;
    });
    this.listener.serve(apis.findCoordinator, ({ coordinatorKeys }) => {
      const found = { nodeId: this.#nodeId, host: "127.0.0.1", port: this.port, errorCode: 0 };
      return { coordinators: coordinatorKeys.map((key) => ({ key, ...found })) };
    });
    this.listener.serve(apis.listOffsets, ({ topics }) => ({
      topics: topics.map(({ name, topicId = cluster.topics.get(name)?.topicId, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => {
          const log = cluster.find(topicId ?? "", partitionIndex);
          if (log === undefined || log.leaderId !== this.#nodeId) {
            return { partitionIndex, ...this.errorFields("NOT_LEADER_OR_FOLLOWER") };
          }
          const found = log.offsetAt(timestamp);
          return { partitionIndex, errorCode: 0, ...found, timestamp: found.timestampMs };
        }),
      })),
    }));
  }

  get nodeId(): number {
    return this.#nodeId;
  }

  get address(): string {
    return `127.0.0.1:${this.listener.port}`;
  }

  get port(): number {
    return this.listener.port;
  }

  /** Listens on a free port, or on the previous port after `close`. */
  async listen(): Promise<void> {
    await this.listener.listen();
  }

  /** Stops abruptly, like a killed process. */
  close(): void {
    this.listener.close();
  }

  /** Pushes new batches and leader changes to consumers. */
  pump(): void {
    this.fetches.pump();
  }

  currentLeader(topicId: string, partition: number) {
    const log = this.#cluster.find(topicId, partition);
    const leader = log && this.#cluster.brokers[log.leaderId];
    if (log === undefined || leader === undefined) return null;
    const { leaderId, leaderEpoch } = log;
    return { leaderId, leaderEpoch, host: "127.0.0.1", port: leader.port };
  }

  errorFields(error: ErrorName) {
    return { errorCode: errorCode(error), errorMessage: `fake ${error}` };
  }
}
