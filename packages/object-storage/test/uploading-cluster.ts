import { crc32c, isFailure, type NodeId } from "@sordini/base";
import { emptyImage, type Image, type PartitionRef, remotePointerOf } from "@sordini/metadata";
import { BatchBuilder, iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import {
  type Extent,
  getBlock,
  getFooter,
  getManifest,
  getPage,
  type PartitionSource,
  partitionPrefixOf,
  walkExtents,
} from "../src/format/index.ts";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect } from "vitest";
import type { RemoteLimits } from "../src/context.ts";
import type { RestoreRecordsRequest } from "../src/restore/restore-records.ts";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster, type TopicOptions } from "@sordini/broker/test-cluster";
import { afterQuorumRecovery } from "@sordini/broker/test-epoch-jumps";
import { remoteOf, withStore } from "./with-store.ts";

const smallLimits: Partial<RemoteLimits> = {
  objectBytes: 400,
  blockBytes: 200,
  pageLength: 3,
  uploadDelayMs: 500,
  uploadCheckMs: 50,
  retryMs: 100,
  ownershipCheckMs: 1000,
  collectIntervalMs: 500,
  collectGraceMs: 500,
  retentionChangeDelayMs: 0,
};

/** Starts brokers that share an object store, with one topic. */
export async function startUploading(topic: TopicOptions = {}, limits: Partial<RemoteLimits> = {}) {
  const cluster = new TestCluster();
  const { time, controller, clusterId } = cluster;
  const store = new MemoryObjectStore({ timers: time, pageLength: 5 });
  cluster.brokerOptions = withStore(store, { ...smallLimits, ...limits });
  for (const id of topic.replicas ?? [1]) await cluster.startBroker(id);
  await time.until(() => controller.image.remote.storeId !== null);
  const ref = await cluster.topic("a", topic);
  const source = { store, crc32c, prefix: partitionPrefixOf({ clusterId, ...ref }) };
  const leader = () => cluster.broker(cluster.state(ref).leader);
  const pointer = () => remotePointerOf(controller.image, ref);
  const log = () => [...leader().replicas][0]!.log!;
  const finish = async <T>(promise: Promise<T>): Promise<T> => {
    let isDone = false;
    void promise.then(() => (isDone = true));
    await time.until(() => isDone, 60_000);
    return promise;
  };
  const retain = (retainMs = 60_000) => {
    const cut = remoteOf(leader()).retain(ref, { retainMs });
    if (isFailure(cut)) throw new Error(cut.message);
    return cut;
  };
  const tryUpload = async (timeoutMs: number) => {
    const replica = () => remoteOf(leader()).logOf(ref)?.leader;
    await time.until(() => replica()?.visibleHighWatermark === log().logEnd);
    const cut = retain();
    const result = await finish(cut.upload(timeoutMs));
    cut.release();
    return isFailure(result) ? result : null;
  };
  const write = (...records: string[]) => writeBatches(cluster, ref, records);
  await time.until(() => remoteOf(leader()).isVerified);
  return {
    cluster,
    time,
    store,
    ref,
    leader,
    pointer,
    log,
    finish,
    write,
    retain,
    tryUpload,
    status: () => remoteOf(leader()).status(),
    upload: async (...records: string[]) => {
      await write(...records);
      expect(await tryUpload(30_000)).toBeNull();
    },
    copy: (file = pointer()!.manifest) => readCopy(source, file),
    prefix: source.prefix,
    files: () =>
      [...store.objects.keys()]
        .filter((name) => name.startsWith(source.prefix))
        .map((name) => name.slice(source.prefix.length))
        .sort(),
    restart: async (id: NodeId, objectStore: MemoryObjectStore | undefined) => {
      await cluster.shutdown(id);
      cluster.brokerOptions = withStore(objectStore, { ...smallLimits, ...limits });
      await cluster.startBroker(id);
      await time.advance(500);
    },
  };
}

/**
 * Restarts broker 1 with older metadata, as after `sordini quorum recover`. The metadata keeps the
 * newest generation, so the store need not be adopted.
 */
export async function recoverQuorum(cluster: TestCluster, salvaged: Image): Promise<void> {
  const { controller } = cluster;
  await cluster.shutdown(1);
  await cluster.time.advance(10);
  // The broker epochs include the gap of an earlier recovery, which `salvaged` may predate.
  const gap = controller.image.lastBrokerEpoch + 100;
  const remote = { ...salvaged.remote, state: controller.image.remote.state };
  controller.image = emptyImage;
  controller.entries.length = 0;
  controller.commit(afterQuorumRecovery({ ...salvaged, remote }, gap));
  await cluster.startBroker(1);
}

/** Sends RestoreRecords for one partition. */
export async function restoreOne(
  api: ReturnType<TestCluster["broker"]>["api"],
  request: RestoreRecordsRequest,
) {
  const results = await api.restoreRecords([request], callFrom("test"));
  return isFailure(results) ? results : results[0]!;
}

/** Downloads everything that a manifest reaches. */
async function readCopy(source: PartitionSource, file: string) {
  const manifest = await getManifest(source, file);
  const files = [file];
  const records: string[] = [];
  const aborted: object[] = [];
  const readPage = (page: Extent) => getPage(source, page);
  for await (const extent of walkExtents(manifest.extents, { readPage })) {
    files.push(extent.file);
    if (extent.level > 0) continue;
    const footer = await getFooter(source, extent);
    aborted.push(footer.aborted);
    for (const block of footer.blocks)
      records.push(...textsOf(await getBlock(source, extent, block)));
  }
  return { ...manifest, files: [...new Set(files)].sort(), records, aborted };
}

function* textsOf(bytes: Uint8Array): Generator<string> {
  for (const batch of iterateBatches(bytes)) {
    for (const { key, value } of iterateRecords(recordBytesOf(bytes, batch), batch.header)) {
      const parts = [key, value].filter((part) => part !== null);
      yield parts.map((part) => new TextDecoder().decode(part)).join("=");
    }
  }
}

/** Writes a batch for each `key=value`. A key alone is a tombstone. */
async function writeBatches(cluster: TestCluster, ref: PartitionRef, records: readonly string[]) {
  const { time } = cluster;
  for (const [key, value = null] of records.map((record) => record.split("="))) {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    builder.append({ key: key!, value }, time.wallMs());
    const sent = cluster.at(cluster.state(ref).leader).sendBatches(ref, builder.build({ crc32c }));
    await time.until(() => sent.responses.length > 0, 500);
    expect(sent.responses[0]).not.toHaveProperty("error");
    await time.advance(2);
  }
}
