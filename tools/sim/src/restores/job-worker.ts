import { type Offset, recordBatchBytesMax } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { acknowledgeTypes } from "@sordini/model";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import { apis } from "@sordini/wire";
import { ClusterClient, type Location } from "../workload/cluster-client.ts";
import { textOf } from "../workload/share/job-log.ts";
import { groupKeyType, KafkaClient } from "../workload/transactions/kafka-client.ts";
import type { Load } from "./load.ts";
import { itemOf, queueGroup, topics } from "./topics.ts";

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };
const identity = { groupId: queueGroup, memberId: "worker" };

/**
 * Accepts most jobs, rejects some, and holds the others until their locks expire. Only an accept
 * removes a job's item, so a restored cluster must deliver any other job or have its dead letter.
 * It speaks Kafka's protocol, because the SDK does not report when an accept is confirmed.
 */
export class JobWorker {
  readonly #load: Load;
  readonly #kafka: KafkaClient;
  #sessionEpoch = 0;

  constructor(load: Load) {
    this.#load = load;
    this.#kafka = new KafkaClient(new ClusterClient(load.cluster));
  }

  async run(): Promise<void> {
    const { client } = this.#kafka;
    const body = { ...identity, memberEpoch: 0, subscribedTopicNames: [topics.jobs.name] };
    for (;;) {
      await this.#load.pause(client);
      await this.#kafka.sendToCoordinator(
        { keyType: groupKeyType, key: queueGroup },
        { api: apis.shareGroupHeartbeat, version: 1, body },
        ({ errorCode }) => errorCode,
      );
      await client.refreshMetadata(topics.jobs.name);
      const location = client.locate({ topic: topics.jobs.name, partition: 0 });
      if (location !== null) await this.#runSession(location);
    }
  }

  /** Returns after the first error. */
  async #runSession(location: Location): Promise<void> {
    this.#sessionEpoch = 0;
    for (let jobs = await this.#fetch(location); jobs; jobs = await this.#fetch(location)) {
      for (const { offset, key } of jobs) {
        if (offset % 7 === 3) continue;
        const accept = () => this.#acknowledge(location, offset, "accept");
        const isConfirmed = await (offset % 3 === 1
          ? this.#acknowledge(location, offset, "reject")
          : this.#load.write([itemOf(topics.jobs, key), null], accept));
        if (!isConfirmed) return;
      }
      await this.#load.pause(this.#kafka.client);
    }
  }

  async #fetch({ leader, topicId }: Location) {
    const body = {
      ...identity,
      shareSessionEpoch: this.#sessionEpoch++,
      topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
      maxWaitMs: 100,
      minBytes: 1,
      maxBytes: 1 << 20,
      maxRecords: 5,
      batchSize: 5,
      forgottenTopicsData: [],
    };
    const [response] = await this.#kafka.send(leader, [{ api: apis.shareFetch, version: 1, body }]);
    if (response?.errorCode !== 0) return null;
    const result = response.responses[0]?.partitions[0];
    if (result === undefined) return [];
    if (result.errorCode !== 0) return null;
    const { records: bytes, acquiredRecords } = result;
    const fetched = [...iterateBatches(bytes)].flatMap((batch) => {
      const records = iterateRecords(recordBytesOf(bytes, batch, decompression), batch.header);
      return Array.from(records, ({ offset, key }) => ({ offset, key: textOf(key) }));
    });
    return fetched.filter(({ offset }) =>
      acquiredRecords.some((range) => range.firstOffset <= offset && offset <= range.lastOffset),
    );
  }

  async #acknowledge({ leader, topicId }: Location, offset: Offset, type: "accept" | "reject") {
    const acknowledgementBatches = [
      { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [acknowledgeTypes[type]] },
    ];
    const body = {
      ...identity,
      shareSessionEpoch: this.#sessionEpoch++,
      topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }],
    };
    const request = { api: apis.shareAcknowledge, version: 1, body };
    const [response] = await this.#kafka.send(leader, [request]);
    return response?.errorCode === 0 && response.responses[0]?.partitions[0]?.errorCode === 0;
  }
}
