import type { Socket } from "node:net";
import type { ErrorName } from "@sordini/base";
import { apis, type RequestOf, type ResponseOf } from "@sordini/wire";
import type { FakeBroker } from "./fake-broker.ts";
import type { FakeCluster } from "./fake-cluster.ts";

type FetchRequest = RequestOf<typeof apis.fetch>;
type FetchResponse = ResponseOf<typeof apis.fetch>;
type Wanted = FetchRequest["topics"][number]["partitions"][number];
type Result = FetchResponse["responses"][number]["partitions"][number];

/** A fake broker's Fetch API. Like Kafka, it truncates the last batch. It keeps no sessions. */
export class FakeFetches {
  readonly #cluster: FakeCluster;
  readonly #broker: FakeBroker;
  /** For each open connection that has fetched, a function that retries its latest request. */
  readonly connections = new Map<Socket, (isDue: boolean) => void>();
  readonly requests: FetchRequest[] = [];
  /** Returns fields that replace the result of a partition, or null to read the log. */
  override: (wanted: Wanted, request: FetchRequest) => Partial<Result> | null = () => null;

  constructor(cluster: FakeCluster, broker: FakeBroker) {
    this.#cluster = cluster;
    this.#broker = broker;
    this.serve();
  }

  serve(maxVersion?: number): void {
    const { listener } = this.#broker;
    listener.serve(apis.fetch, (request, { socket }) => this.#fetch(request, socket), maxVersion);
  }

  /** Completes the waiting requests that now have batches or errors. */
  pump(): void {
    for (const retry of this.connections.values()) retry(false);
  }

  #fetch(request: FetchRequest, socket: Socket): Promise<FetchResponse> {
    this.requests.push(request);
    for (const { partition, fetchOffset } of request.topics.flatMap((each) => each.partitions)) {
      const brokerId = this.#broker.nodeId;
      this.#cluster.assignments.push({ brokerId, partition, offset: fetchOffset });
    }
    if (!this.connections.has(socket)) socket.on("close", () => this.connections.delete(socket));
    this.connections.get(socket)?.(this.#broker.listener.isSordini);
    return new Promise((resolve) => {
      let isWaiting = true;
      const retry = (isDue: boolean): void => {
        if (!isWaiting || socket.destroyed) return;
        const { response, hasResult } = this.#read(request);
        if (!isDue && !hasResult) return;
        isWaiting = false;
        clearTimeout(timer);
        resolve(response);
      };
      const timer = setTimeout(() => retry(true), request.maxWaitMs).unref();
      this.connections.set(socket, retry);
      retry(false);
    });
  }

  #read(request: FetchRequest) {
    const cluster = this.#cluster;
    let sizeBytes = 0;
    let hasResult = false;
    const read = (topicId: string, wanted: Wanted): Partial<Result> => {
      const { partition, fetchOffset, partitionMaxBytes } = wanted;
      const log = cluster.find(topicId, partition);
      const refusal = this.override(wanted, request) ?? this.#refusalOf(topicId, wanted, request);
      hasResult ||= refusal !== null;
      if (refusal !== null || log === undefined) return { ...refusal };
      const batches = log.batches.filter(({ nextOffset }) => nextOffset > fetchOffset);
      const bytesMin = sizeBytes === 0 ? (batches[0]?.bytes.length ?? 0) : 0;
      const limit = Math.max(bytesMin, Math.min(partitionMaxBytes, request.maxBytes - sizeBytes));
      const records = Buffer.concat(batches.map(({ bytes }) => bytes)).subarray(0, limit);
      sizeBytes += records.length;
      let end = 0;
      for (const { bytes } of batches) {
        if ((end += bytes.length) <= limit) cluster.pushedBytes += bytes.length;
      }
      return { records, highWatermark: log.logEnd, lastStableOffset: log.logEnd };
    };
    const responses = request.topics.map(({ topic, topicId, partitions }) => ({
      topic,
      topicId,
      partitions: partitions.map((wanted) => ({
        partitionIndex: wanted.partition,
        errorCode: 0,
        highWatermark: -1,
        abortedTransactions: null,
        records: null,
        ...read(cluster.topics.get(topic)?.topicId ?? topicId, wanted),
      })),
    }));
    const host = "127.0.0.1";
    const nodeEndpoints = cluster.brokers.map(({ nodeId, port }) => ({ nodeId, host, port }));
    return { response: { responses, nodeEndpoints }, hasResult: hasResult || sizeBytes > 0 };
  }

  #refusalOf(topicId: string, wanted: Wanted, { rackId }: FetchRequest): Partial<Result> | null {
    const refuse = (error: ErrorName) => this.#broker.errorFields(error);
    const log = this.#cluster.find(topicId, wanted.partition);
    if (log === undefined) return refuse("UNKNOWN_TOPIC_ID");
    const { leaderId, leaderEpoch, logStart, logEnd } = log;
    if (leaderId !== this.#broker.nodeId && rackId === "") {
      return { ...refuse("NOT_LEADER_OR_FOLLOWER"), currentLeader: { leaderId, leaderEpoch } };
    }
    const isInRange = wanted.fetchOffset >= logStart && wanted.fetchOffset <= logEnd;
    return isInRange ? null : refuse("OFFSET_OUT_OF_RANGE");
  }
}
