import { type ErrorName, errorName, type Offset, recordBatchBytesMax } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { type PartitionState, topicByName } from "@sordini/metadata";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { RecordName } from "@sordini/toolkit/history";
import { apis } from "@sordini/wire";
import type { Access } from "../../checkers/security/security-state.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { batchOf } from "../load-batches.ts";
import { nameIn, type Recorder } from "../recorder.ts";
import { dataTopic } from "./accounts.ts";
import type { BrokerWatch, Mark } from "./broker-watch.ts";
import type { ScramConnection } from "./scram-connection.ts";

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/** The records of the guarded topic. The ordinary history checks that no denied one is stored. */
export class GuardedRecords {
  /** The offset after the last acknowledged record, where a reader that is out of range resumes. */
  acknowledgedEnd: Offset = 0;
  readonly #cluster: SimCluster;
  readonly #recorder: Recorder;
  /** The broker to which each record was sent, and when. */
  readonly #sent = new Map<RecordName, { readonly watch: BrokerWatch; readonly mark: Mark }>();

  constructor(cluster: SimCluster, recorder: Recorder) {
    this.#cluster = cluster;
    this.#recorder = recorder;
  }

  /** Returns the committed state of a guarded topic's only partition. */
  partitionOf(topic: string): PartitionState {
    return topicByName(this.#cluster.image, topic)?.partitions.get(0) as PartitionState;
  }

  /** Sends one record. The error is null if the connection ends before the response. */
  async produce(
    connection: ScramConnection,
    { acks, wallMs }: { readonly acks: 1 | -1; readonly wallMs: number },
  ): Promise<{ readonly error: ErrorName | null; readonly bytes: number }> {
    const recorder = this.#recorder;
    const { watch } = connection;
    const name = recorder.sent(recorder.newProducer());
    this.#sent.set(name, { watch, mark: watch.mark() });
    const records = batchOf([name], { startMs: wallMs });
    const topicData = [{ name: dataTopic, topicId: "", partitionData: [{ index: 0, records }] }];
    recorder.pending += 1;
    const response = await connection.request(apis.produce, 9, { acks, timeoutMs: 500, topicData });
    recorder.pending -= 1;
    const result = response?.responses[0]?.partitionResponses[0];
    if (result === undefined) return { error: null, bytes: records.length };
    const error = errorName(result.errorCode);
    if (error === "TOPIC_AUTHORIZATION_FAILED") recorder.recordFailed(name, error, true);
    if (error === "NONE" && acks === -1) {
      const partition = recorder.partition(this.partitionOf(dataTopic).topicId, 0);
      recorder.recordAcknowledged(name, partition, result.baseOffset);
      this.acknowledgedEnd = result.baseOffset + 1;
    }
    return { error, bytes: records.length };
  }

  /**
   * Checks batches that a broker has delivered, and returns the offset after them. A record cannot
   * be read before it was sent, so a permission that had been revoked by then does not count.
   */
  checkDelivered(
    batches: Uint8Array,
    {
      watch,
      since,
      access,
    }: { readonly watch: BrokerWatch; readonly since: Mark; readonly access: Access },
  ): Offset | null {
    let nextOffset: Offset | null = null;
    for (const batch of iterateBatches(batches)) {
      const bytes = recordBytesOf(batches, batch, decompression);
      for (const { offset, value } of iterateRecords(bytes, batch.header)) {
        const sent = this.#sent.get(nameIn(value));
        const isLater = sent?.watch === watch && sent.mark.offset > since.offset;
        watch.checkServed(isLater ? sent.mark : since, access);
        this.#cluster.counts.add("records delivered to restricted clients");
        nextOffset = offset + 1;
      }
    }
    return nextOffset;
  }
}
