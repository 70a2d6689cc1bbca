import { crc32c, isFailure, type Millis, type Offset, recordBatchBytesMax } from "@sordini/base";
import {
  fetchOnce,
  type FetchedPartition,
  type PartitionFailure,
  type ProduceSuccess,
} from "@sordini/broker";
import { nodeCompression } from "@sordini/compression";
import { topicByName } from "@sordini/metadata";
import {
  BatchBuilder,
  deleteHorizonOf,
  iterateBatches,
  iterateRecords,
  recordBytesOf,
} from "@sordini/records";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { type KeyedRecord, findLostKey, findWrongKey } from "../checkers/last-values.ts";
import { type FetchedRecord, TombstoneRetentionChecker } from "../checkers/tombstone-retention.ts";
import { dropsTombstones } from "../cluster/shape.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { callerNamed, ClusterClient, type Location } from "./cluster-client.ts";
import { loadCodecs } from "./load-batches.ts";

/** The compacted topic. The other workloads write records without keys. */
export const keyedTopic = "latest";
const partition = { topic: keyedTopic, partition: 0 };
const keyCount = 8;
const submitMs = 2_000;
const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/**
 * One producer that keeps overwriting a few keys, and one consumer that reads them from the start.
 * Compaction may remove earlier values, so only the last value of each key is checked (I44).
 */
export class KeyedLoad {
  readonly #cluster: SimCluster;
  readonly #writer: ClusterClient;
  readonly #reader: ClusterClient;
  readonly #thinkMs: number;
  readonly #acknowledged = new Map<Offset, KeyedRecord>();
  /** The keys with an unacknowledged tombstone. */
  readonly #inDoubt = new Set<string>();
  readonly #retention: TombstoneRetentionChecker;
  #count = 0;
  #isStopped = false;
  /** The number of requests in flight. */
  pending = 0;

  constructor({ cluster, thinkMs }: { readonly cluster: SimCluster; readonly thinkMs: number }) {
    this.#cluster = cluster;
    this.#thinkMs = thinkMs;
    this.#retention = new TombstoneRetentionChecker(
      cluster.shape.tombstoneMs,
      () => cluster.clockSkewMs,
    );
    this.#writer = new ClusterClient(cluster);
    this.#reader = new ClusterClient(cluster);
  }

  start(): void {
    const failed = (error: unknown): void => this.#cluster.world.fail(error);
    void this.#write().catch(failed);
    void this.#read().catch(failed);
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Reads everything once more, and throws if a key does not have its last acknowledged value. */
  async check(): Promise<void> {
    const acknowledged = this.#acknowledged.values();
    const drops = dropsTombstones(this.#cluster.shape);
    const records = await (drops ? this.#readUntilSteady() : this.#readWithRetries());
    const violation = drops
      ? findWrongKey(records, acknowledged, { inDoubt: this.#inDoubt })
      : findLostKey(records, acknowledged);
    if (violation !== null) throw new InvariantViolation("I44", `${keyedTopic}: ${violation}`);
    this.#cluster.counts.add("keyed records acknowledged", this.#acknowledged.size);
    this.#cluster.counts.add("keyed records left", records.length);
  }

  async #readWithRetries(): Promise<readonly KeyedRecord[]> {
    for (;;) {
      const records = await this.#readThrough();
      await this.#reader.process.sleep(5);
      if (records !== null) return records;
    }
  }

  /** Reads until the result is stable, since the cleaner may remove a tombstone during a read. */
  async #readUntilSteady(): Promise<readonly KeyedRecord[]> {
    for (let count = -1; ;) {
      const records = await this.#readWithRetries();
      if (records.length === count) return records;
      count = records.length;
    }
  }

  async #write(): Promise<void> {
    while (!this.#isStopped && !(await this.#create())) await this.#writer.process.sleep(50);
    while (!this.#isStopped) {
      await this.#writer.process.sleep(this.#writer.chance.within(0, this.#thinkMs));
      if (!this.#isStopped && !this.#cluster.isKeyedLoadPaused) await this.#send();
    }
  }

  async #create(): Promise<boolean> {
    const configs = Object.entries({
      "cleanup.policy": "compact",
      "min.cleanable.dirty.ratio": "0.01",
      "delete.retention.ms": `${this.#cluster.shape.tombstoneMs}`,
      // Short segments let a tombstone be cleaned and expire while a replica is away.
      ...(dropsTombstones(this.#cluster.shape) ? { "segment.ms": "50" } : {}),
    }).map(([key, value]) => ({ key, value }));
    const { replicationFactor } = this.#cluster.shape;
    const topic = { name: keyedTopic, partitions: 1, replicationFactor, assignments: [], configs };
    const command = { kind: "createTopics", validateOnly: false, topics: [topic] } as const;
    await this.#writer.submit(command, submitMs);
    return topicByName(this.#cluster.image, keyedTopic) !== undefined;
  }

  async #send(): Promise<void> {
    const { chance, process } = this.#writer;
    const location = this.#writer.locateMonotonic(partition);
    if (location === null) {
      await this.#writer.refreshMetadata(keyedTopic);
      return;
    }
    // If tombstones expire, keys go out of use. A later value would hide a resurrected key.
    const drops = dropsTombstones(this.#cluster.shape);
    const first = drops ? Math.floor(this.#count / 3) : 0;
    const records = Array.from({ length: chance.between(1, 2) }, () => ({
      key: `k${first + chance.between(0, keyCount - 1)}`,
      value: chance.isHit(drops ? 0.35 : 0.15) ? null : `${this.#count++}`,
    }));
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const record of records) builder.append(record, process.wallMs());
    const compressWith = { codec: chance.pick(loadCodecs), compression: nodeCompression };
    const result = await this.#produce(location, builder.build({ crc32c, compressWith }));
    if (result === null || isFailure<ProduceSuccess>(result)) {
      for (const { key, value } of records) if (value === null) this.#inDoubt.add(key);
      this.#writer.invalidateMetadata(keyedTopic);
      return;
    }
    for (const [i, record] of records.entries()) {
      const offset = result.baseOffset + i;
      this.#acknowledged.set(offset, { offset, ...record });
    }
  }

  async #produce(
    { topicId, partition: number, leader, leaderEpoch }: Location,
    batches: Uint8Array,
  ): Promise<ProduceSuccess | PartitionFailure | null> {
    const request = { caller: callerNamed("keyed load"), acks: -1, timeoutMs: 900 };
    const partitions = [{ topicId, partition: number, leaderEpoch, batches }];
    this.pending += 1;
    const result = await this.#writer.request(
      leader,
      "produce keyed",
      (broker) =>
        new Promise<ProduceSuccess | PartitionFailure>((resolve) => {
          void broker.api.produce(
            { acks: request.acks, partitions, onResult: (_, response) => resolve(response) },
            request,
          );
        }),
    );
    this.pending -= 1;
    return result.outcome === "responded" ? result.reply : null;
  }

  async #read(): Promise<void> {
    while (!this.#isStopped) {
      await this.#reader.process.sleep(this.#reader.chance.within(10, 400));
      if (!this.#isStopped) await this.#readThrough();
    }
  }

  /** Reads the whole partition and checks the records. Returns null if a fetch fails. */
  async #readThrough(): Promise<readonly KeyedRecord[] | null> {
    const { process } = this.#reader;
    const startedMs = process.wallMs();
    const records: KeyedRecord[] = [];
    for (let offset = 0; ;) {
      const fetchedAtMs = process.wallMs();
      const fetched = await this.#fetch(offset);
      if (fetched === null) return null;
      for (const recordSet of fetched.recordSets) {
        for (const record of recordsOf(recordSet, fetchedAtMs)) {
          if (record.offset >= offset) records.push(this.#checked(record));
          this.#failRetention(this.#retention.checkFetched(record));
        }
      }
      offset = fetched.nextOffset;
      if (offset < fetched.highWatermark) continue;
      const read = { records, end: offset, tookMs: process.wallMs() - startedMs };
      this.#failRetention(this.#retention.checkRead(read, this.#acknowledged.values()));
      return records;
    }
  }

  #failRetention(violation: string | null): void {
    if (violation === null) return;
    throw new InvariantViolation("I44", `${keyedTopic}: ${violation}`);
  }

  #checked(record: KeyedRecord): KeyedRecord {
    const known = this.#acknowledged.get(record.offset);
    if (known === undefined || (known.key === record.key && known.value === record.value)) {
      return record;
    }
    const [is, was] = [JSON.stringify(record), JSON.stringify(known)];
    throw new InvariantViolation(
      "I24",
      `${keyedTopic}: read ${is}, but ${was} was acknowledged at that offset`,
    );
  }

  async #fetch(offset: Offset): Promise<FetchedPartition | null> {
    const { chance } = this.#reader;
    const location = this.#reader.locateMonotonic(partition);
    if (location === null) {
      await this.#reader.refreshMetadata(keyedTopic);
      return null;
    }
    const { topicId, partition: number, leader, leaderEpoch } = location;
    this.pending += 1;
    const result = await this.#reader.request(leader, "fetch keyed", async (broker) => {
      const bytesMax = chance.pick([1, 200, 100_000]);
      const { response } = fetchOnce(broker.api, {
        caller: callerNamed("keyed reader"),
        rack: "",
        partitions: [{ topicId, partition: number, leaderEpoch, offset, bytesMax }],
        isolation: "readCommitted",
        minBytes: 1,
        maxWaitMs: 0,
        bytesMax,
      });
      return (await response)[0] as FetchedPartition | PartitionFailure;
    });
    this.pending -= 1;
    if (result.outcome === "responded" && !isFailure<FetchedPartition>(result.reply)) {
      return result.reply;
    }
    this.#reader.invalidateMetadata(keyedTopic);
    return null;
  }
}

function recordsOf(recordSet: Uint8Array, fetchedAtMs: Millis): FetchedRecord[] {
  return [...iterateBatches(recordSet)].flatMap((batch) =>
    [...iterateRecords(recordBytesOf(recordSet, batch, decompression), batch.header)].map(
      (record) => ({
        offset: record.offset,
        key: textOf(record.key) ?? "",
        value: textOf(record.value),
        fetchedAtMs,
        deleteHorizonMs: deleteHorizonOf(batch.header),
      }),
    ),
  );
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}
