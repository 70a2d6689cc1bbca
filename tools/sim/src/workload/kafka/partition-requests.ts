import {
  errorName,
  type Millis,
  type NodeId,
  type Offset,
  recordBatchBytesMax,
  type TopicId,
} from "@sordini/base";
import { type Acks, metadataCatchUpMsMax } from "@sordini/broker";
import { nodeCompression } from "@sordini/compression";
import { partitionOf } from "@sordini/metadata";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { RecordName } from "@sordini/toolkit/history";
import { apis } from "@sordini/wire";
import {
  checkPipelinedRequests,
  type ProduceOutcome,
  type ReadOutcome,
} from "../../checkers/kafka-requests.ts";
import type { KafkaSocket } from "../../network/kafka-socket.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { batchOf, loadCodecs } from "../load-batches.ts";
import { nameIn, type Recorder } from "../recorder.ts";

export interface PartitionRequestsOptions {
  readonly client: ClusterClient;
  readonly recorder: Recorder;
  readonly socket: KafkaSocket;
  readonly brokerId: NodeId;
  readonly topic: string;
  /** If it is given, Produce and Fetch name the topic by its id. */
  readonly topicId?: TopicId;
  readonly partition: number;
  /** Where Fetch starts. */
  readonly fetchOffset: Offset;
}

/** What is known about the partition when the responses are checked. */
export interface Target {
  readonly topicId: TopicId;
  /** The epoch in which the broker led when the requests were sent; -1 if it did not lead. */
  readonly leaderEpoch: number;
  readonly isNew: boolean;
}

type Produced = ProduceOutcome & { readonly names: readonly RecordName[] };
type Read = ReadOutcome & { readonly records: Uint8Array | null };

/** Half of the broker's shortest timeout, which leaves a margin for a clock that runs fast. */
const promptMs = metadataCatchUpMsMax / 2;
const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/**
 * A random mix of Produce, ListOffsets and Fetch requests for one partition, queued on a socket
 * behind whatever it has queued already. Nothing is retried.
 */
export class PartitionRequests {
  readonly #options: PartitionRequestsOptions;
  readonly #producer: number;
  readonly #sentMs: Millis;
  /** An outcome is null if the connection ended before the response. */
  readonly #outcomes: Promise<Produced | Read | null>[] = [];

  constructor(options: PartitionRequestsOptions) {
    const { client, recorder } = options;
    const { chance } = client;
    this.#options = options;
    this.#producer = recorder.newProducer();
    this.#sentMs = client.cluster.nowMs;
    const read = () => (chance.isHit(0.5) ? this.#listOffsets() : this.#fetch());
    for (let left = chance.between(2, 5); left > 0; left--) {
      this.#outcomes.push(chance.isHit(0.75) ? this.#produce(chance.pick([0, 1, -1])) : read());
    }
    // The last response proves that the requests with acks=0 did not close the connection.
    this.#outcomes.push(read());
  }

  /**
   * Waits for the responses, records them in the history and checks them. `target` is null if it is
   * not certain which topic had the name. Resolves to the last high watermark that was returned.
   */
  async finish(target: Target | null): Promise<Offset | undefined> {
    const all = await Promise.all(this.#outcomes);
    if (target === null) return undefined;
    const { client, brokerId, topic, partition } = this.#options;
    const { cluster } = client;
    const state = partitionOf(cluster.image, { topicId: target.topicId, partition });
    // A partition that has lost replicas may have had several when the requests arrived.
    const isOnlyReplica = state?.replicas.length === 1 && state.removals === undefined;
    const outcomes = all.filter((outcome) => outcome !== null);
    for (const [index, outcome] of outcomes.entries()) {
      if (outcome.error !== "NONE") continue;
      if (outcome.api !== "Produce") this.#recordRead(outcome, target.topicId, index);
      else if (outcome.acks === -1 || (outcome.acks === 1 && isOnlyReplica)) {
        this.#recordAcknowledged(outcome, target.topicId);
      }
    }
    if (state?.leader === brokerId && state.leaderEpoch === target.leaderEpoch) {
      const name = `${topic}-${partition} on broker ${brokerId}`;
      checkPipelinedRequests({ name, outcomes, isNew: target.isNew, isOnlyReplica });
      cluster.counts.add("Kafka requests checked", outcomes.length);
    }
    const reads = outcomes.filter((outcome) => outcome.api !== "Produce");
    return reads.findLast(({ error }) => error === "NONE")?.highWatermark;
  }

  async #produce(acks: Acks): Promise<Produced | null> {
    const { client, recorder, socket, topic: name, topicId, partition: index } = this.#options;
    const { chance, process } = client;
    const names = Array.from({ length: chance.between(1, 3) }, () => recorder.sent(this.#producer));
    const records = batchOf(names, { codec: chance.pick(loadCodecs), startMs: process.wallMs() });
    const topicData = [{ name, topicId: topicId ?? "", partitionData: [{ index, records }] }];
    const request = { acks, timeoutMs: 2_000, topicData };
    const version = topicId === undefined ? 9 : 13;
    const sent = { api: "Produce", acks, names, recordCount: names.length } as const;
    if (acks === 0) {
      socket.send(apis.produce, version, request);
      return { ...sent, ...this.#outcomeOf(0), baseOffset: -1 };
    }
    const response = await socket.request(apis.produce, version, request);
    const result = response?.responses[0]?.partitionResponses[0];
    if (result === undefined) return null;
    return { ...sent, ...this.#outcomeOf(result.errorCode), baseOffset: result.baseOffset };
  }

  async #listOffsets(): Promise<Read | null> {
    const { socket, topic: name, partition: partitionIndex } = this.#options;
    const topics = [{ name, partitions: [{ partitionIndex, timestamp: -1 }] }];
    const response = await socket.request(apis.listOffsets, 7, { replicaId: -1, topics });
    const result = response?.topics[0]?.partitions[0];
    if (result === undefined) return null;
    const outcome = this.#outcomeOf(result.errorCode);
    return { api: "ListOffsets", ...outcome, highWatermark: result.offset, records: null };
  }

  async #fetch(): Promise<Read | null> {
    const { client, socket, topic, topicId, partition, fetchOffset } = this.#options;
    const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1_000 }];
    const response = await socket.request(apis.fetch, topicId === undefined ? 12 : 17, {
      maxWaitMs: client.chance.pick([0, 20]),
      minBytes: 1,
      topics: [{ topic, topicId: topicId ?? "", partitions }],
    });
    const result = response?.responses[0]?.partitions[0];
    if (result === undefined) return null;
    const { errorCode, highWatermark, records } = result;
    return { api: "Fetch", ...this.#outcomeOf(errorCode), highWatermark, records };
  }

  #outcomeOf(errorCode: number) {
    const { client, brokerId } = this.#options;
    const { sessionSinceMs, disk } = client.cluster.node(brokerId);
    const isPrompt = client.cluster.nowMs - this.#sentMs < promptMs;
    const wasAbleToWait = isPrompt && sessionSinceMs <= this.#sentMs && disk.injectedErrors === 0;
    return { error: errorName(errorCode), wasAbleToWait };
  }

  #recordAcknowledged({ names, baseOffset }: Produced, topicId: TopicId): void {
    const { recorder, partition } = this.#options;
    const number = recorder.partition(topicId, partition);
    for (const [i, name] of names.entries())
      recorder.recordAcknowledged(name, number, baseOffset + i);
  }

  /** Each Fetch counts as a separate reader, since all of them start at the same offset. */
  #recordRead({ highWatermark, records }: Read, topicId: TopicId, index: number): void {
    const { client, recorder, partition, fetchOffset } = this.#options;
    client.cluster.onOffsetExposed({ topicId, partition, end: highWatermark });
    if (records === null) return;
    const read = {
      reader: `kafka ${this.#producer}.${index}`,
      partition: recorder.partition(topicId, partition),
    };
    for (const batch of iterateBatches(records)) {
      const bytes = recordBytesOf(records, batch, decompression);
      for (const { offset, value } of iterateRecords(bytes, batch.header)) {
        if (offset >= fetchOffset) recorder.recordRead({ ...read, offset, name: nameIn(value) });
      }
    }
  }
}
