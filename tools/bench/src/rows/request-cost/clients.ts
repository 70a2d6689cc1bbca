// The clients of the benchmark. Whatever runs below a function of this file is not counted.

import { crc32c, errorName, Prng, type TopicId } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { type Api, apis, decodeResponse, encodeRequest } from "@sordini/wire";
import { brokerIds, type MemoryCluster } from "./cluster.ts";

export interface Workload {
  readonly partitions: number;
  /** Each producer waits for one record of 100 bytes at a time, and then for up to `pauseMs`. */
  readonly producers: number;
  readonly pauseMs: number;
  /** Each consumer reads every record. */
  readonly consumers: number;
}

const produceVersion = 13;
const fetchVersion = 17;

export class Clients {
  /** The number of Produce and Fetch requests that have been answered. */
  requestCount = 0;
  readonly #brokers: MemoryCluster;
  readonly #workload: Workload;
  readonly #topicId: TopicId;
  readonly #rng = new Prng(1);

  constructor(brokers: MemoryCluster, workload: Workload, topicId: TopicId) {
    this.#brokers = brokers;
    this.#workload = workload;
    this.#topicId = topicId;
    for (let id = 0; id < workload.producers; id++) this.#startProducer(id);
    for (let i = 0; i < workload.consumers; i++)
      for (const id of brokerIds) this.#startFetching(id);
  }

  #startProducer(id: number): void {
    const { partitions, pauseMs } = this.#workload;
    const { time } = this.#brokers.cluster;
    const sequences = Array.from({ length: partitions }, () => 0);
    const builder = new BatchBuilder({ bytesMax: 1024 });
    const value = new Uint8Array(100);
    const produce = (): void => {
      const index = this.#rng.uint32() % partitions;
      const baseSequence = (sequences[index] as number)++;
      builder.reset();
      builder.append({ value }, time.wallMs());
      const records = builder.build({ crc32c, producer: { id, epoch: 0, baseSequence } });
      const topicData = [{ name: "", topicId: this.#topicId, partitionData: [{ index, records }] }];
      const body = { acks: -1, timeoutMs: 30_000, topicData };
      senders[index % senders.length]?.(frameOf(apis.produce, produceVersion, body));
    };
    const onResponse = (frame: Uint8Array): void => {
      const { response } = decodeResponse(apis.produce, produceVersion, frame.subarray(4));
      this.#count(response.responses[0]?.partitionResponses[0]?.errorCode ?? -1);
      time.after((pauseMs * this.#rng.uint32()) / 2 ** 32, produce);
    };
    const senders = brokerIds.map((brokerId) => this.#brokers.connect(brokerId, onResponse));
    produce();
  }

  /** Reads the partitions that the broker leads, in an incremental fetch session. */
  #startFetching(brokerId: number): void {
    const topicId = this.#topicId;
    let sessionEpoch = 0;
    const fetch = (sessionId: number, offsets: readonly (readonly [number, number])[]): void => {
      const partitions = offsets.map(([partition, fetchOffset]) => ({
        partition,
        fetchOffset,
        partitionMaxBytes: 1 << 20,
      }));
      const topics = partitions.length === 0 ? [] : [{ topic: "", topicId, partitions }];
      const session = { sessionId, sessionEpoch: sessionEpoch++, forgottenTopicsData: [] };
      const body = { ...session, maxWaitMs: 500, minBytes: 1, topics, rackId: "" };
      send(frameOf(apis.fetch, fetchVersion, body));
    };
    const send = this.#brokers.connect(brokerId, (frame) => {
      const { response } = decodeResponse(apis.fetch, fetchVersion, frame.subarray(4));
      const partitions = response.responses.flatMap((topic) => topic.partitions);
      this.#count(
        response.errorCode || (partitions.find((each) => each.errorCode)?.errorCode ?? 0),
      );
      const offsets = partitions.map((each) => [each.partitionIndex, each.highWatermark] as const);
      fetch(response.sessionId, offsets);
    });
    const all = Array.from({ length: this.#workload.partitions }, (_, i) => [i, 0] as const);
    const led = all.filter(([partition]) => brokerIds[partition % brokerIds.length] === brokerId);
    fetch(0, led);
  }

  #count(errorCode: number): void {
    if (errorCode !== 0) throw new Error(`A request has failed with ${errorName(errorCode)}`);
    this.requestCount += 1;
  }
}

function frameOf<A extends Api>(
  api: A,
  apiVersion: number,
  body: Parameters<typeof encodeRequest<A>>[2],
): Uint8Array {
  return Buffer.concat(
    encodeRequest(api, { apiVersion, correlationId: 1, clientId: "bench" }, body),
  );
}
