import { setTimeout as sleep } from "node:timers/promises";
import { Prng, randomBelow } from "@sordini/base";
import type { Client } from "@sordini/client";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import { floodProducer } from "../flood.ts";
import type { Latency } from "../latency.ts";
import { rssMbOf } from "../processes.ts";
import { type Benchmark, type Metrics, noMetrics } from "../row.ts";
import { SteadyLoad } from "../steady-load.ts";
import { until } from "../until.ts";

const topic = "compacted";
const totalBytes = 2 ** 30;
const recordBytes = 1024;
const recordsPerChunk = 20_000;
const keyCount = 100_000;
/** Many segments keep the active segment, which is never cleaned, a small part of the log. */
const segmentCount = 32;
const baselineMs = 4_000;

export const cleanerBenchmarks: readonly Benchmark[] = [
  { name: `cleaner 1KiB ${keyCount} keys`, run: measure },
];

/** The fields of the broker's log message "Cleaned a log". */
interface Cleaned {
  /** The offset below which the log is compacted. */
  readonly end: number;
  readonly sizeBytes: number;
  readonly mapBytes: number;
  readonly tookMs: number;
}

/**
 * Compacts a partition of 1 GiB (10 GiB with `--scale 10`) on one broker while a producer writes to
 * it. Reports the cleaner's throughput, the producer's latency and the peak RSS.
 */
function measure(scale: number): Promise<Metrics> {
  const cleanings: Cleaned[] = [];
  const onLogLine = (_: number, line: string): void => {
    if (line.includes("Cleaned a log")) cleanings.push(JSON.parse(line) as Cleaned);
  };
  const run = async ({ client, pids: [pid = 0] }: BenchCluster): Promise<Metrics> => {
    await fill(client, totalBytes * scale);
    // This lets the disk catch up and the JIT warm up.
    await produceDuring(client, () => sleep(baselineMs));
    const baseline = await produceDuring(client, () => sleep(baselineMs));
    const rssBefore = rssMbOf(pid);
    let rssMb = rssBefore;
    const duringCleaning = await produceDuring(client, async () => {
      const resource = { type: "topic", name: topic } as const;
      await client.admin().alterConfigs([{ resource, key: "cleanup.policy", value: "compact" }]);
      await until("the log is cleaned", () => {
        rssMb &&= Math.max(rssMb, rssMbOf(pid) ?? 0);
        return cleanings.length > 0;
      });
    });
    const { end, sizeBytes, mapBytes, tookMs } = cleanings[0] as Cleaned;
    const cleanedBytes = Math.min(end * recordBytes, totalBytes * scale);
    return {
      ...noMetrics,
      mbPerS: cleanedBytes / 1000 / tookMs,
      rssMb,
      p50Ms: duringCleaning.percentileMs(50),
      p99Ms: duringCleaning.percentileMs(99),
      details: [
        { what: "cleaned", measured: cleanedBytes / 1e6, unit: "MB" },
        { what: "log size after cleaning", measured: sizeBytes / 1e6, unit: "MB" },
        { what: "offset map", measured: mapBytes / 1e6, unit: "MB" },
        { what: "RSS before", measured: rssBefore, unit: "MB" },
        { what: "producer's p99 before", measured: baseline.percentileMs(99), unit: "ms" },
      ],
    };
  };
  const settings = { "log.cleaner.backoff.ms": "100", "sordini.log.level": "debug" };
  return withCluster(run, { brokers: 1, onLogLine, settings });
}

async function fill(client: Client, bytes: number): Promise<void> {
  const config = { "segment.bytes": String(Math.max(1 << 20, Math.round(bytes / segmentCount))) };
  await client.admin().createTopics([{ name: topic, partitions: 1, replicationFactor: 1, config }]);
  await using producer = floodProducer(client, { acks: "all" });
  const value = new Uint8Array(recordBytes).fill(7);
  const rng = new Prng(1);
  const record = () => ({ key: `key-${randomBelow(rng, keyCount)}`, value });
  for (let sent = 0; sent < bytes; sent += recordsPerChunk * recordBytes) {
    await producer.sendMany(topic, Array.from({ length: recordsPerChunk }, record));
  }
}

async function produceDuring(client: Client, work: () => Promise<unknown>): Promise<Latency> {
  await using producer = client.producer();
  await using load = new SteadyLoad(producer, { name: topic, partitions: 1, key: "steady" });
  await work();
  await load.end();
  return load.latency;
}
