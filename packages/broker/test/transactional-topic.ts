import { crc32c, type NodeId } from "@sordini/base";
import type { TransactionResult } from "@sordini/model";
import type { PartitionRef } from "@sordini/metadata";
import {
  BatchBuilder,
  buildMarkerBatch,
  iterateBatches,
  iterateRecords,
  type LocatedBatch,
  readMarker,
  recordBytesOf,
} from "@sordini/records";
import { AbortedIndex } from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import type { FetchedPartition, FetchRequest } from "../src/api.ts";
import { type LeaderReplica, leaderReplicaOf } from "../src/replicas/leader-replica.ts";
import type { Partition } from "../src/replicas/partition.ts";
import { TestCluster } from "./cluster.ts";

export const cleanerBackoffMs = 100;

/** The partition of a topic whose transactions are appended directly, without a coordinator. */
export class TransactionalTopic {
  readonly cluster: TestCluster;
  readonly ref: PartitionRef;
  readonly #sequences = new Map<number, number>();

  constructor(cluster: TestCluster, ref: PartitionRef) {
    this.cluster = cluster;
    this.ref = ref;
  }

  /** Starts one broker for each replica, each in a rack that is named after its id. */
  static async start(replicas: readonly NodeId[], configs: Readonly<Record<string, string>> = {}) {
    const racks = Object.fromEntries(replicas.map((id) => [id, `${id}`]));
    const cluster = await TestCluster.start(replicas, racks);
    const resource = { type: "cluster", name: "" } as const;
    const changes = [{ resource, key: "log.cleaner.backoff.ms", value: `${cleanerBackoffMs}` }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    return new TransactionalTopic(cluster, await cluster.topic("orders", { replicas, configs }));
  }

  get leaderId(): NodeId {
    return this.cluster.state(this.ref).leader;
  }

  get leader(): LeaderReplica {
    return leaderReplicaOf(this.partitionOn(this.leaderId)) as LeaderReplica;
  }

  partitionOn(id: NodeId): Partition {
    return [...this.cluster.broker(id).replicas][0] as Partition;
  }

  /** Writes `key=value` in the producer's transaction, or outside one if the producer is null. */
  write(producerId: number | null, record: string, timestamp = 1000): Promise<void> {
    const [key = "", value = null] = record.split("=");
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    builder.append({ key, value }, timestamp);
    if (producerId === null) return this.#append(builder.build({ crc32c }));
    const baseSequence = this.#sequences.get(producerId) ?? 0;
    this.#sequences.set(producerId, baseSequence + 1);
    const producer = { id: producerId, epoch: 0, baseSequence, isTransactional: true };
    return this.#append(builder.build({ crc32c, producer }));
  }

  /** Writes one batch with a record for each timestamp. */
  writeTimestamps(timestamps: readonly number[]): Promise<void> {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const timestamp of timestamps) builder.append({ key: "k", value: "v" }, timestamp);
    return this.#append(builder.build({ crc32c }));
  }

  end(producerId: number, result: TransactionResult): Promise<void> {
    const marker = { producerId, producerEpoch: 0, result, coordinatorEpoch: 0 };
    return this.#append(buildMarkerBatch(marker, { timestamp: 1000, crc32c }));
  }

  /** Fetches committed records from the replica on a broker. */
  async fetch(
    id: NodeId,
    request: Partial<FetchRequest> & { offset?: number } = {},
  ): Promise<FetchedPartition> {
    const committed = { isolation: "readCommitted", rack: `${id}`, ...request } as const;
    const result = await this.cluster.at(id).fetch(this.ref, committed);
    if ("error" in result) throw new Error(`${result.error}: ${result.message}`);
    return result;
  }

  /** Returns every `key=value` that a `read_committed` consumer gets from that replica. */
  async readCommitted(id: NodeId, bytesMax = 1 << 20): Promise<string[]> {
    const records: string[] = [];
    for (let offset = this.logOn(id).logStart; ;) {
      const fetched = await this.fetch(id, { offset, bytesMax });
      if (fetched.nextOffset === offset) return records;
      records.push(...committedRecordsOf(fetched));
      offset = fetched.nextOffset;
    }
  }

  logOn(id: NodeId): PartitionLog {
    return this.partitionOn(id).log as PartitionLog;
  }

  /** Returns the records and markers in the log of a replica, aborted ones included. */
  async contents(id: NodeId): Promise<string[]> {
    const log = this.logOn(id);
    const found: string[] = [];
    for (let offset = log.logStart; offset < log.logEnd;) {
      const read = await log.read({ offset, bytesMax: 1 << 20, end: log.logEnd });
      for (const bytes of read.recordSets) {
        for (const batch of iterateBatches(bytes)) {
          const marker = readMarker(bytes, batch);
          if (marker === null) found.push(...recordsOf(bytes, batch));
          else found.push(`${marker.result} ${marker.producerId}`);
        }
      }
      offset = read.nextOffset;
    }
    return found;
  }

  async rejoin(id: NodeId): Promise<void> {
    await this.cluster.startBroker(id);
    await this.cluster.time.until(() => this.cluster.state(this.ref).isr.includes(id));
    await this.cluster.time.advance(50);
  }

  async #append(bytes: Uint8Array): Promise<void> {
    this.leader.append(bytes, [...iterateBatches(bytes)]);
    await this.cluster.time.advance(50);
  }
}

/** Returns the aborted transactions in a replica's producer state, if that is loaded. */
export function abortedInMemory({ producers }: Partition) {
  const rows = producers?.table?.snapshot().transactions().abortedRows;
  return rows && new AbortedIndex(rows).overlapping({ from: 0, to: Infinity });
}

/** Filters a response as Kafka's clients do: from a listed offset to the next abort marker. */
export function committedRecordsOf({ recordSets, aborted = [] }: FetchedPartition): string[] {
  const records: string[] = [];
  const abortedProducers = new Set<number>();
  let listed = aborted;
  for (const bytes of recordSets) {
    for (const batch of iterateBatches(bytes)) {
      const { producerId, lastOffset, isControl, isTransactional } = batch.header;
      for (const each of listed) {
        if (each.firstOffset <= lastOffset) abortedProducers.add(each.producerId);
      }
      listed = listed.filter(({ firstOffset }) => firstOffset > lastOffset);
      if (readMarker(bytes, batch)?.result === "abort") abortedProducers.delete(producerId);
      const isAborted = isTransactional && abortedProducers.has(producerId);
      if (!isControl && !isAborted) records.push(...recordsOf(bytes, batch));
    }
  }
  return records;
}

function recordsOf(bytes: Uint8Array, batch: LocatedBatch): string[] {
  const text = (part: Uint8Array | null) => part && new TextDecoder().decode(part);
  const records = iterateRecords(recordBytesOf(bytes, batch), batch.header);
  return Array.from(records, ({ key, value }) => `${text(key)}=${text(value)}`);
}
