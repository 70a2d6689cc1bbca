import { Server, ServerCredentials } from "@grpc/grpc-js";
import { errorCode, type ErrorName } from "@sordini/base";
import {
  adminService,
  clientService,
  type CurrentLeaderMessage,
  endWithFailure,
  type Handlers,
  implementation,
  type ProducePartitionMessage,
  type ProduceRequestMessage,
  type ReceivedRequestOf,
  type ServerStream,
  transactionService,
  type Admission,
} from "@sordini/rpc";
import { plaintextIdentity } from "@sordini/security";
import { apis } from "@sordini/wire";
import { FakeListener } from "./fake-listener.ts";
import type { FakeCluster, ProduceVerdict } from "./fake-cluster.ts";
import { FakeConsumeStream } from "./fake-consume-stream.ts";

type ProduceStream = ServerStream<typeof clientService.produce>;

type DeletionRequest = ReceivedRequestOf<typeof clientService.deleteRecords>["partitions"][number];

export class FakeBroker {
  readonly #cluster: FakeCluster;
  readonly #nodeId: number;
  readonly #consumers = new Set<FakeConsumeStream>();
  #server = new Server({ "grpc.max_receive_message_length": -1 });
  readonly listener = new FakeListener();
  /** The number of produce requests received. */
  requestCount = 0;
  #unansweredBytes = 0;

  constructor(cluster: FakeCluster, nodeId: number) {
    this.#cluster = cluster;
    this.#nodeId = nodeId;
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

  get consumeStreams(): number {
    return this.#consumers.size;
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
    const transactions = this.#cluster.coordinator.handlers(() => this.listener.port);
    this.#server.addService(
      transactionService,
      implementation(transactionService, transactions as never, anonymously),
    );
    const injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
    this.listener.onGrpc = (socket) => injector.injectConnection(socket);
    await this.listener.listen();
  }

  /** Stops abruptly, like a killed process. */
  close(): void {
    for (const consumer of this.#consumers) consumer.close();
    this.#server.forceShutdown();
    this.listener.close();
  }

  /** Pushes new batches and leader changes to consumers. */
  pump(): void {
    for (const consumer of this.#consumers) consumer.pump();
  }

  currentLeader(topicId: string, partition: number): CurrentLeaderMessage | null {
    const log = this.#cluster.find(topicId, partition);
    const leader = log && this.#cluster.brokers[log.leaderId];
    if (log === undefined || leader === undefined) return null;
    const { leaderId, leaderEpoch } = log;
    return { leaderId, leaderEpoch, host: "127.0.0.1", port: leader.port };
  }

  #clientHandlers(): Partial<Handlers<typeof clientService>> {
    const cluster = this.#cluster;
    return {
      produce: (stream) => this.#serveProduce(stream),
      consume: (stream) => {
        const consumer = new FakeConsumeStream(cluster, this, stream);
        this.#consumers.add(consumer);
        stream.on("cancelled", () => this.#consumers.delete(consumer));
      },
      initProducer: () => {
        const { producersRefused } = cluster;
        if (producersRefused !== null) return this.errorFields(producersRefused);
        return { producer: { producerId: cluster.nextProducerId++, producerEpoch: 0 } };
      },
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

  #serveProduce(stream: ProduceStream): void {
    stream.on("error", () => {});
    stream.on("end", () => stream.end());
    stream.on("data", (request) => void this.#onProduce(stream, request));
    stream.write({ creditBytes: this.#cluster.produceWindowBytes });
  }

  async #onProduce(stream: ProduceStream, request: ProduceRequestMessage): Promise<void> {
    for (const { recordSets } of request.partitions)
      this.#unansweredBytes += recordSets[0]?.length ?? 0;
    const { unansweredBytesMax } = this.#cluster;
    this.#cluster.unansweredBytesMax = Math.max(unansweredBytesMax, this.#unansweredBytes);
    const requestNumber = ++this.requestCount;
    for (const partition of request.partitions) {
      const seen = { brokerId: this.#nodeId, partition, requestNumber };
      const verdict = this.#isLeaderOf(partition)
        ? await this.#cluster.onProduce(seen)
        : this.#notLeaderError(partition);
      this.#response(stream, request, { partition, verdict });
    }
  }

  #notLeaderError({ topicId, partition }: ProducePartitionMessage): ProduceVerdict {
    if (this.#cluster.find(topicId, partition) === undefined) return { error: "UNKNOWN_TOPIC_ID" };
    return { error: "NOT_LEADER_OR_FOLLOWER", withLeader: true };
  }

  #isLeaderOf({ topicId, partition }: ProducePartitionMessage): boolean {
    return this.#cluster.find(topicId, partition)?.leaderId === this.#nodeId;
  }

  #response(
    stream: ProduceStream,
    { requestId, acks }: ProduceRequestMessage,
    {
      partition: requested,
      verdict,
    }: { partition: ProducePartitionMessage; verdict: ProduceVerdict },
  ): void {
    const { topicId, partition, recordSets } = requested;
    const bytes = recordSets[0] ?? new Uint8Array(0);
    if (verdict === "ignore") return;
    this.#unansweredBytes -= bytes.length;
    if (verdict === "drop") return this.drop(stream);
    const refuse = (error: ErrorName, currentLeader: CurrentLeaderMessage | null): void => {
      const result = { ...this.errorFields(error), baseOffset: -1, currentLeader };
      const results = [{ requestId, topicId, partition, ...result }];
      stream.write({ creditBytes: bytes.length, results });
    };
    if (typeof verdict === "object") {
      const isNamed = verdict.withLeader === true;
      return refuse(verdict.error, isNamed ? this.currentLeader(topicId, partition) : null);
    }
    const baseOffset = this.#cluster.find(topicId, partition)?.produce(bytes) ?? -1;
    if (typeof baseOffset === "string") return refuse(baseOffset, null);
    this.#cluster.pumpAll();
    if (verdict === "swallow") return;
    if (verdict === "appendAndDrop") return this.drop(stream);
    const results = acks === 0 ? [] : [{ requestId, topicId, partition, baseOffset }];
    stream.write({ creditBytes: bytes.length, results });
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
