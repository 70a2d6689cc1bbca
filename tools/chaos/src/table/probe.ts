import { setTimeout as sleep } from "node:timers/promises";
import { crc32c, errorName } from "@sordini/base";
import { BatchBuilder, iterateBatches } from "@sordini/records";
import { apis, zeroUuid } from "@sordini/wire";
import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";

const topic = "faults";
const timeoutMs = 30_000;
const writePauseMs = 50;
const metadataPauseMs = 250;

/**
 * A minimal client for one partition, which speaks Kafka's protocol to either product. It polls
 * every broker's metadata and follows a new leader at once, so an outage that it measures is the
 * cluster's, and includes no timeout of a client library.
 */
export class Probe implements Disposable {
  /** The time of the acknowledgement of each value, by `performance.now`. */
  readonly acknowledged = new Map<string, number>();
  /** The state with the highest leader epoch that any broker has reported. */
  partition = { leaderId: -1, leaderEpoch: -1, isrNodes: [] as readonly number[] };
  readonly #addresses: ReadonlyMap<number, Address>;
  readonly #connections = new Map<string, ExactConnection>();
  #isClosed = false;

  constructor(addresses: ReadonlyMap<number, Address>) {
    this.#addresses = addresses;
  }

  async activeController(): Promise<number> {
    const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
    const response = await this.#to(1, "admin").request(apis.describeQuorum, 1, { topics });
    return response.topics[0]?.partitions[0]?.leaderId ?? -1;
  }

  /** Creates the topic on these brokers, and writes to it until the probe is disposed of. */
  async start(brokerIds: readonly number[]): Promise<void> {
    const assignments = [{ partitionIndex: 0, brokerIds }];
    const topics = [
      { name: topic, numPartitions: -1, replicationFactor: -1, assignments, configs: [] },
    ];
    const created = await this.#to(1, "admin").request(apis.createTopics, 7, { topics, timeoutMs });
    throwOnError("CreateTopics", created.topics[0]);
    for (const nodeId of brokerIds) void this.#watch(nodeId);
    void this.#write();
  }

  async unregister({ brokerId, via }: { brokerId: number; via: number }): Promise<void> {
    const response = await this.#to(via, "admin").request(apis.unregisterBroker, 0, { brokerId });
    throwOnError("UnregisterBroker", response);
  }

  /** Requests the election of the preferred leader. `partition` shows whether it took place. */
  async electPreferred(via: number): Promise<void> {
    const request = { electionType: 0, topicPartitions: [{ topic, partitions: [0] }], timeoutMs };
    await this.#to(via, "admin").request(apis.electLeaders, 2, request);
  }

  /** Counts the acknowledged records that the leader lacks. Rejects if it cannot be read. */
  async countLost(): Promise<number> {
    const missing = new Set(this.acknowledged.keys());
    const connection = this.#to(this.partition.leaderId, "admin");
    const earliest = [{ name: topic, partitions: [{ partitionIndex: 0, timestamp: -2 }] }];
    const listed = await connection.request(apis.listOffsets, 6, {
      replicaId: -1,
      topics: earliest,
    });
    let fetchOffset = throwOnError("ListOffsets", listed.topics[0]?.partitions[0]).offset;
    for (;;) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }];
      const request = {
        maxWaitMs: 500,
        minBytes: 1,
        topics: [{ topic, topicId: zeroUuid, partitions }],
      };
      const { responses } = await connection.request(apis.fetch, 12, request);
      const { records, highWatermark } = throwOnError("Fetch", responses[0]?.partitions[0]);
      const bytes = Buffer.from(records ?? []);
      for (const [value] of bytes.toString("latin1").matchAll(/<record \d+>/g))
        missing.delete(value);
      // Each batch holds one record.
      for (const { header } of iterateBatches(bytes)) fetchOffset = header.baseOffset + 1;
      if (fetchOffset >= highWatermark) return missing.size;
      if (bytes.length === 0)
        throw new Error(`The leader returns nothing at offset ${fetchOffset}`);
    }
  }

  [Symbol.dispose](): void {
    this.#isClosed = true;
    for (const connection of this.#connections.values()) connection[Symbol.dispose]();
  }

  async #watch(nodeId: number): Promise<void> {
    const request = { topics: [{ name: topic, topicId: zeroUuid }], allowAutoTopicCreation: false };
    for (; !this.#isClosed; await sleep(metadataPauseMs)) {
      // The request fails while the node is down.
      const response = await this.#to(nodeId, "metadata")
        .request(apis.metadata, 12, request)
        .catch(() => null);
      const state = response?.topics[0]?.partitions[0];
      if (state === undefined || state.leaderEpoch < this.partition.leaderEpoch) continue;
      const { leaderId } = this.partition;
      if (state.leaderId !== leaderId)
        this.#connections.get(`produce ${leaderId}`)?.[Symbol.dispose]();
      this.partition = state;
    }
  }

  async #write(): Promise<void> {
    for (let count = 0; !this.#isClosed; await sleep(writePauseMs)) {
      if (this.partition.leaderId < 0) continue;
      const value = `<record ${count++}>`;
      const builder = new BatchBuilder({ bytesMax: 1024 });
      builder.append({ value }, Date.now());
      const partitionData = [{ index: 0, records: builder.build({ crc32c }) }];
      const request = { acks: -1, timeoutMs, topicData: [{ name: topic, partitionData }] };
      // A write that fails is not retried. It shows as time without an acknowledgement.
      const response = await this.#to(this.partition.leaderId, "produce")
        .request(apis.produce, 12, request)
        .catch(() => null);
      const errorCode = response?.responses[0]?.partitionResponses[0]?.errorCode;
      if (errorCode === 0) this.acknowledged.set(value, performance.now());
    }
  }

  #to(nodeId: number, purpose: "admin" | "metadata" | "produce"): ExactConnection {
    const key = `${purpose} ${nodeId}`;
    const known = this.#connections.get(key);
    if (known?.isClosed === false) return known;
    const address = this.#addresses.get(nodeId);
    if (address === undefined) throw new Error("The partition has no leader");
    const connection = new ExactConnection(address);
    this.#connections.set(key, connection);
    return connection;
  }
}

function throwOnError<T extends { readonly errorCode: number }>(
  api: string,
  result: T | undefined,
): T {
  if (result?.errorCode === 0) return result;
  throw new Error(`${api} failed with ${errorName(result?.errorCode ?? -1)}`);
}
