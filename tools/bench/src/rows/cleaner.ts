import { setTimeout as sleep } from "node:timers/promises";
import { Prng, randomBelow } from "@sordini/base";
import type { Client } from "@sordini/client";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import { floodProducer } from "../flood.ts";
import type { Latency } from "../latency.ts";
import { rssMbOf } from "../processes.ts";
import { type Benchmark, type Figures, noFigures } from "../row.ts";
import { SteadyLoad } from "../steady-load.ts";
import { until } from "../until.ts";

const topic = "compacted";
const totalBytes = 2 ** 30;
const recordBytes = 1024;
const recordsAtOnce = 20_000;
const keyCount = 100_000;
/** The active segment is not cleaned: so it is a small part of the log. */
const segmentCount = 32;
const aloneMs = 4_000;

export const cleanerBenchmarks: readonly Benchmark[] = [
  { name: `cleaner 1KiB ${keyCount} keys`, run: measure },
];

/** What a broker logs when it has cleaned a log. */
interface Cleaned {
  /** The offset below which it is clean. */
  readonly end: number;
  readonly sizeBytes: number;
  readonly mapBytes: number;
  readonly tookMs: number;
}

/**
 * One broker compacts a partition of 1 GiB (10 GiB with `--scale 10`) while a producer writes to
 * that partition. MB/s are the cleaner's, the times the producer's, RSS the most that was seen.
 */
function measure(scale: number): Promise<Figures> {
  const cleanings: Cleaned[] = [];
  const onLogLine = (_: number, line: string): void => {
    if (line.includes("Cleaned a log")) cleanings.push(JSON.parse(line) as Cleaned);
  };
  const run = async ({ client, pids: [pid = 0] }: BenchCluster): Promise<Figures> => {
    await fill(client, totalBytes * scale);
    await producingBeside(client, () => sleep(aloneMs)); // the disk catches up, the code warms up
    const alone = await producingBeside(client, () => sleep(aloneMs));
    const rssBefore = rssMbOf(pid);
    let rssMb = rssBefore;
    const beside = await producingBeside(client, async () => {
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
      ...noFigures,
       mbPerS: cleanedBytes / 1000 / tookMs, rssMb,
       p50Ms: beside.percentileMs(50), p99Ms: beside.percentileMs(99),
      details: [
        { what: "cleaned", measured: cleanedBytes / 1e6, unit: "MB" },
        { what: "left of the log", measured: sizeBytes / 1e6, unit: "MB" },
        { what: "map of keys", measured: mapBytes / 1e6, unit: "MB" },
        { what: "RSS before", measured: rssBefore, unit: "MB" },
        { what: "producer's p99 before", measured: alone.percentileMs(99), unit: "ms" },
      ],
    };
  };
  return withCluster(run, { brokers: 1, onLogLine, settings: { "log.cleaner.backoff.ms": "100" } });
}

async function fill(client: Client, bytes: number): Promise<void> {
  const config = { "segment.bytes": String(Math.max(1 << 20, Math.round(bytes / segmentCount))) };
  await client.admin().createTopics([{ name: topic, partitions: 1, replicationFactor: 1, config }]);
  await using producer = floodProducer(client, { acks: "all" });
  const value = new Uint8Array(recordBytes).fill(7);
  const rng = new Prng(1);
  const record = () => ({ key: `key-${randomBelow(rng, keyCount)}`, value });
  for (let sent = 0; sent < bytes; sent += recordsAtOnce * recordBytes) {
    await producer.sendMany(topic, Array.from({ length: recordsAtOnce }, record));
  }
}

async function producingBeside(client: Client, work: () => Promise<unknown>): Promise<Latency> {
  await using producer = client.producer();
  await using load = new SteadyLoad(producer, { name: topic, partitions: 1, key: "steady" });
  await work();
  await load.end();
  return load.latency;
}
