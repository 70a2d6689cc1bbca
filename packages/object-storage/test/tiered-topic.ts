import type { NodeId } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { MemoryObjectStore } from "@sordini/storage-testing";
import type { RemoteLimits } from "../src/context.ts";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { committedRecordsOf, TransactionalTopic } from "@sordini/broker/test-transactional-topic";
import { withStore } from "./with-store.ts";

const smallLimits = {
  blockBytes: 100,
  pageLength: 3,
  uploadDelayMs: 100,
  uploadCheckMs: 50,
  retryMs: 100,
};

/** A tiered topic with tiny objects. Its records stay on disk until `offload`. */
export class TieredTopic extends TransactionalTopic {
  static async create(replicas: readonly NodeId[], limits: Partial<RemoteLimits> = {}) {
    const cluster = new TestCluster(Object.fromEntries(replicas.map((id) => [id, `${id}`])));
    const objectStore = new MemoryObjectStore({ timers: cluster.time });
    cluster.brokerOptions = withStore(objectStore, { ...smallLimits, ...limits });
    cluster.retentionCheckMs = 100;
    for (const id of replicas) await cluster.startBroker(id);
    await cluster.time.until(() => cluster.controller.image.remote.storeId !== null);
    const changes = [
      { resource: { type: "cluster", name: "" }, key: "log.retention.ms", value: "-1" },
    ] as const;
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    const configs = { "remote.storage.enable": "true", "segment.ms": "1" };
    return new TieredTopic(
      cluster,
      await cluster.topic("orders", { replicas, configs }),
      objectStore,
    );
  }

  readonly store: MemoryObjectStore;

  constructor(cluster: TestCluster, ref: PartitionRef, store: MemoryObjectStore) {
    super(cluster, ref);
    this.store = store;
  }

  /** Returns the error message, or null. */
  configure(configs: Readonly<Record<string, string | null>>): string | null {
    const resource = { type: "topic", name: "orders" } as const;
    const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
    const [result] = this.cluster.controller.run({
      kind: "alterConfigs",
      changes,
      validateOnly: false,
    }).results;
    return result !== undefined && "error" in result ? result.message : null;
  }

  /** Appends records whose value is their offset, and whose timestamp is 1,000 more. */
  async fill(count: number): Promise<string[]> {
    const offsets = Array.from({ length: count }, (_, index) => this.leader.logEnd + index);
    for (const offset of offsets) await this.write(null, `k=${offset}`, 1000 + offset);
    return offsets.map((offset) => `k=${offset}`);
  }

  /** Removes all stable records from the disks. */
  async offload(): Promise<void> {
    this.configure({ "local.retention.bytes": "0" });
    await this.cluster.time.until(() => this.leader.localStart === this.leader.lastStable);
    this.configure({ "local.retention.bytes": null });
    await this.cluster.time.advance(200);
  }

  /** Reads as a `read_committed` consumer, from the log start to the last stable offset. */
  async readAll(bytesMax = 1 << 20): Promise<string[]> {
    const records: string[] = [];
    for (let offset = this.leader.logStart; ;) {
      const fetched = await this.fetch(this.leaderId, { offset, bytesMax });
      if (fetched.nextOffset === offset) return records;
      records.push(...committedRecordsOf(fetched));
      offset = fetched.nextOffset;
    }
  }

  async offsets(...timestamps: number[]): Promise<(number | string)[]> {
    const partitions = timestamps.map((timestampMs) => ({
      ...this.ref,
      leaderEpoch: -1,
      timestampMs,
    }));
    const listed = await this.settled(
      this.cluster.at(this.leaderId).listOffsets(partitions, callFrom("test")),
    );
    return listed.map((each) => ("error" in each ? each.error : each.offset));
  }

  async deleteBelow(beforeOffset: number) {
    const partitions = [{ ...this.ref, leaderEpoch: -1, beforeOffset }];
    const [result] = await this.settled(
      this.cluster.at(this.leaderId).deleteRecords(partitions, callFrom("test")),
    );
    return result;
  }

  async failOver(): Promise<void> {
    this.cluster.killAndFence(this.leaderId);
    await this.cluster.time.advance(200);
  }

  async settled<T>(promise: Promise<T>): Promise<T> {
    let isDone = false;
    void promise.finally(() => (isDone = true));
    await this.cluster.time.until(() => isDone);
    return promise;
  }
}
