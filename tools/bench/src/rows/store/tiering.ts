import type { Admin, Client, StoredPartition } from "@sordini/client";
import { openObjectStore } from "@sordini/node-ports/object-store";
import { callOptionsFor, listAll } from "@sordini/object-storage";
import { until } from "@sordini/toolkit/until";
import { LiveMemory } from "../../measuring/probes.ts";
import { memoryMbOf } from "../../measuring/processes.ts";
import { type Figures, ownSide, type Samples } from "../../measuring/row.ts";
import { percentileOf } from "../../measuring/statistics.ts";
import { startSordini } from "../../systems/clusters.ts";
import { waitLimits } from "../../systems/timing.ts";
import { fill, finishUploads, mebibyte } from "./fill.ts";

const topic = "tiered";
const segmentBytes = 8 * mebibyte;
const localBytes = 32 * mebibyte;
const config = {
  "remote.storage.enable": "true",
  "segment.bytes": String(segmentBytes),
  "local.retention.bytes": String(localBytes),
};
const settings = { "log.retention.check.interval.ms": "500", "sordini.backup.interval.ms": "0" };

/** Grows one tiered partition to `bytes` and then to four times that, and measures it at each. */
export async function measureTiering(url: string, bytes: number): Promise<Samples> {
  const memory = new LiveMemory();
  const options = { ...memory.options, brokers: 1, objectStore: url, settings };
  await using cluster = await startSordini(options);
  const { client, nodes } = cluster;
  await cluster.local.addBroker();
  const admin = client.admin();
  const assignments = [{ partition: 0, replicas: [1] }];
  await admin.createTopics([{ name: topic, assignments, config }]);
  const growBy = async (addedBytes: number): Promise<Figures> => {
    await fill(client, topic, addedBytes);
    await finishUploads(client);
    const readRate = await read(client, (await untilTrimmed(admin)).localStartOffset);
    const peakMb = memoryMbOf(nodes[0].pid(), "VmHWM");
    const liveMb = await memory.mbOf(nodes[0].pid());
    const movesMs = [];
    for (const nodeId of [2, 1, 2, 1]) movesMs.push(await move(admin, nodeId));
    return { readRate, peakMb, liveMb, moveMs: percentileOf(movesMs.slice(1), 0.5) };
  };
  const small = await growBy(bytes);
  await download(url, 1); // This is the warm-up.
  return {
    [ownSide]: [await growBy(3 * bytes)],
    "a quarter of the data": [small],
    "one download": [{ readRate: await download(url, 1) }],
    "four downloads": [{ readRate: await download(url, 4) }],
  };
}

async function untilTrimmed(admin: Admin): Promise<StoredPartition> {
  let stored: StoredPartition | undefined;
  await until({ ...waitLimits, what: "only the tail is on disk" }, async () => {
    [stored] = (await admin.describeObjectStore({ topic })).flatMap((each) => each.partitions);
    return stored !== undefined && stored.localBytes <= localBytes + segmentBytes;
  });
  return stored as StoredPartition;
}

/** Reads the records that are only in the store, with the SDK's default settings. */
async function read(client: Client, end: number): Promise<number> {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const startedMs = performance.now();
  let bytes = 0;
  for await (const batch of consumer.batches([topic])) {
    bytes += batch.sizeBytes;
    if (batch.nextOffset >= end) return bytes / 1000 / (performance.now() - startedMs);
  }
  throw new Error(`The consumer stopped before offset ${end}`);
}

/** Downloads the same data as whole objects, with the S3 client that brokers use. */
async function download(url: string, concurrency: number): Promise<number> {
  const store = openObjectStore(url);
  const all = [];
  for await (const object of listAll(store, "")) all.push(object);
  const objects = all.filter(({ name }) => name.endsWith(".data")).values();
  const startedMs = performance.now();
  let bytes = 0;
  const work = async (): Promise<void> => {
    for (const { name, sizeBytes } of objects) {
      const { length } = await store.get(name, callOptionsFor(sizeBytes));
      bytes += length;
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return bytes / 1000 / (performance.now() - startedMs);
}

async function move(admin: Admin, nodeId: number): Promise<number> {
  const startedMs = performance.now();
  await admin.movePartitions([{ topic, partition: 0, replicas: [nodeId] }]);
  await until({ ...waitLimits, what: "the partition has moved" }, async () => {
    const [described] = await admin.describeTopics([topic]);
    return described?.partitions[0]?.replicas.join() === String(nodeId);
  });
  return performance.now() - startedMs;
}
