import type { Admin, Client, StoredPartition } from "@sordini/client";
import { callOptionsFor, listAll } from "@sordini/object-storage";
import { openObjectStore } from "@sordini/server/object-store";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import { memoryMbOf } from "../processes.ts";
import { until } from "../until.ts";
import { fill, finishUploads, mebibyte, median } from "./fill.ts";

const topic = "tiered";
const segmentBytes = 8 * mebibyte;
const localBytes = 32 * mebibyte;
const config = {
  "remote.storage.enable": "true",
  "segment.bytes": String(segmentBytes),
  "local.retention.bytes": String(localBytes),
};
const settings = { "log.retention.check.interval.ms": "500", "sordini.backup.interval.ms": "0" };
const probe = new URL("./memory-probe.js", import.meta.url);
const launcher = ["env", `NODE_OPTIONS=--expose-gc --import=${probe.href}`];

/** Grows one tiered partition to two sizes, and measures it at each. Rates are in MB/s. */
export function measureTiering(url: string, smallBytes: number, largeBytes: number) {
  const liveSizesMb: number[] = [];
  const onLogLine = (_: number, line: string): void => {
    if (line.startsWith("liveBytes ")) liveSizesMb.push(Number(line.split(" ")[1]) / 1e6);
  };
  const run = async ({ cluster, client, pids }: BenchCluster) => {
    await cluster.addBroker();
    const admin = client.admin();
    const assignments = [{ partition: 0, replicas: [1] }];
    await admin.createTopics([{ name: topic, assignments, config }]);
    const growBy = async (bytes: number) => {
      await fill(client, topic, bytes);
      await finishUploads(client);
      const { localStartOffset, remoteBytes } = await untilTrimmed(admin);
      const readRate = await read(client, localStartOffset);
      const peakMb = memoryMbOf(pids[0] as number, "VmHWM") ?? Number.NaN;
      process.kill(pids[0] as number, "SIGURG");
      await until("the leader has reported its memory", () => liveSizesMb.length > 0);
      const liveMb = liveSizesMb.pop() as number;
      const movesMs = [];
      for (const nodeId of [2, 1, 2, 1]) movesMs.push(await move(admin, nodeId));
      return { remoteBytes, readRate, peakMb, liveMb, moveMs: median(movesMs.slice(1)) };
    };
    const small = await growBy(smallBytes);
    await download(url, 1); // This is the warm-up.
    const large = await growBy(largeBytes - smallBytes);
    const serialRate = await download(url, 1);
    return { small, large, serialRate, parallelRate: await download(url, 4) };
  };
  return withCluster(run, { brokers: 1, objectStore: url, settings, launcher, onLogLine });
}

async function untilTrimmed(admin: Admin): Promise<StoredPartition> {
  let stored: StoredPartition | undefined;
  await until("only the tail is on disk", async () => {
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
  await until("the partition has moved", async () => {
    const [described] = await admin.describeTopics([topic]);
    return described?.partitions[0]?.replicas.join() === String(nodeId);
  });
  return performance.now() - startedMs;
}
