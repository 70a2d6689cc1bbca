import { Server, ServerCredentials } from "@grpc/grpc-js";
import { errorCode, type ErrorName } from "@sordini/base";
import {
  adminService,
  clientService,
  type CurrentLeaderMessage,
  endWithFailure,
  type Handlers,
  implementation,
  type ReceivedRequestOf,
  type Admission,
} from "@sordini/rpc";
import { plaintextIdentity } from "@sordini/security";
import { apis } from "@sordini/wire";
import { FakeListener } from "./fake-listener.ts";
import { serveProducers } from "./fake-produce.ts";
import type { FakeCluster } from "./fake-cluster.ts";
import { FakeFetches } from "./fake-fetches.ts";

type DeletionRequest = ReceivedRequestOf<typeof clientService.deleteRecords>["partitions"][number];

export class FakeBroker {
  readonly #cluster: FakeCluster;
  readonly #nodeId: number;
  readonly fetches: FakeFetches;
  #server = new Server({ "grpc.max_receive_message_length": -1 });
  readonly listener = new FakeListener();
  /** The number of produce requests received. */
  requestCount = 0;

  constructor(cluster: FakeCluster, nodeId: number) {
    this.#cluster = cluster;
    this.#nodeId = nodeId;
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
    this.#server = new Server({ "grpc.max_receive_message_length": -1 });
    this.#server.addService(
      clientService,
      implementation(clientService, this.#clientHandlers() as never, anonymously),
    );
    this.#server.addService(
      adminService,
      implementation(adminService, this.#cluster.adminHandlers() as never, anonymously),
    );
    const injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
    this.listener.onGrpc = (socket) => injector.injectConnection(socket);
    await this.listener.listen();
  }

  /** Stops abruptly, like a killed process. */
  close(): void {
    this.#server.forceShutdown();
    this.listener.close();
  }

  /** Pushes new batches and leader changes to consumers. */
  pump(): void {
    this.fetches.pump();
  }

  currentLeader(topicId: string, partition: number): CurrentLeaderMessage | null {
    const log = this.#cluster.find(topicId, partition);
    const leader = log && this.#cluster.brokers[log.leaderId];
    if (log === undefined || leader === undefined) return null;
    const { leaderId, leaderEpoch } = log;
    return { leaderId, leaderEpoch, host: "127.0.0.1", port: leader.port };
  }

  #clientHandlers(): Partial<Handlers<typeof clientService>> {
    return {
      deleteRecords: async ({ partitions }) => ({
        partitions: await Promise.all(
          partitions.map((requested) => this.#deleteRecords(requested)),
        ),
      }),
    };
  }

  async #deleteRecords({ topicId, partition, beforeOffset }: DeletionRequest) {
    const topicPartition = { topicId, partition };
    const log = this.#cluster.find(topicId, partition);
    if (log === undefined) return { ...topicPartition, ...this.errorFields("UNKNOWN_TOPIC_ID") };
    const currentLeader = this.currentLeader(topicId, partition);
    const error = await this.#cluster.onDeletion(this.#nodeId, log);
    if (error !== null) return { ...topicPartition, ...this.errorFields(error), currentLeader };
    return { ...topicPartition, lowWatermark: log.delete(beforeOffset) };
  }

  errorFields(error: ErrorName) {
    return { errorCode: errorCode(error), errorMessage: `fake ${error}` };
  }

  drop(stream: Parameters<typeof endWithFailure>[0]): void {
    endWithFailure(stream, {
      errorCode: errorCode("NETWORK_EXCEPTION"),
      message: "the fake broker dropped the stream",
      controllerId: -1,
    });
  }
}

/** Admits every call as that of an anonymous client, and runs it immediately. */
function anonymously(): Admission {
  return { identity: plaintextIdentity, principal: "User:ANONYMOUS", schedule: (work) => work() };
}
