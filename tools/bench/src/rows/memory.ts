import { setTimeout as sleep } from "node:timers/promises";
import { type BenchCluster, createTopic, withCluster } from "../bench-cluster.ts";
import { flood, floodProducer } from "../flood.ts";
import { busiestCpuPercent, rssMbOf } from "../processes.ts";
import { type Benchmark, type Metrics, noMetrics } from "../row.ts";

/** The time for new nodes to finish elections, compilation and garbage collection. */
const settleMs = 5000;
const idleMs = 10_000;
const sampleMs = 100;
const recordBytes = 1024;
const loadBytes = 1_000_000_000;

export const memoryBenchmarks: readonly Benchmark[] = [
  { name: "rss idle", run: measureIdle },
  { name: "rss loaded", run: measureLoaded },
];

/** Measures a cluster that has received one record and has been idle since. */
function measureIdle(scale: number): Promise<Metrics> {
  return withCluster(async (bench) => {
    const topic = await createReplicatedTopic(bench);
    await bench.client.producer({ acks: "all" }).send(topic, { value: "only" });
    await sleep(settleMs * Math.min(1, scale));
    const cpuPercent = await busiestCpuPercent(bench.pids, () =>
      sleep(idleMs * Math.min(1, scale)),
    );
    const rssMb = largestRssMb(bench);
    const targets = [
      { what: "idle CPU", measured: cpuPercent, limit: 0.5, unit: "% per node" },
      { what: "idle RSS", measured: rssMb, limit: 90, unit: "MB per node" },
    ].flatMap(({ measured, ...target }) => (measured === null ? [] : [{ ...target, measured }]));
    return { ...noMetrics, rssMb, targets };
  });
}

/** Measures the peak memory of any node while one client produces as fast as it can. */
function measureLoaded(scale: number): Promise<Metrics> {
  return withCluster(async (bench) => {
    const topic = await createReplicatedTopic(bench);
    let peakMb = largestRssMb(bench);
    const sampling = setInterval(() => {
      const now = largestRssMb(bench);
      if (now !== null) peakMb = Math.max(peakMb ?? 0, now);
    }, sampleMs);
    try {
      const count = Math.ceil((loadBytes * scale) / recordBytes);
      await flood(floodProducer(bench.client, { acks: "all" }), { topic, recordBytes, count });
    } finally {
      clearInterval(sampling);
    }
    return { ...noMetrics, rssMb: peakMb };
  });
}

function createReplicatedTopic({ client }: BenchCluster): Promise<string> {
  return createTopic(client, { partitions: 3, replicationFactor: 3, durability: "fsync" });
}

function largestRssMb({ pids }: BenchCluster): number | null {
  const sizes = pids.map(rssMbOf);
  return sizes.some((size) => size === null) ? null : Math.max(...(sizes as number[]));
}
