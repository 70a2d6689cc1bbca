import { Client } from "@sordini/client";
import { createTopic, withStoppedCluster } from "../bench-cluster.ts";
import { median } from "../latency.ts";
import { type Benchmark, type Metrics, noMetrics } from "../row.ts";

const repetitions = 5;

export const startBenchmarks: readonly Benchmark[] = [
  { name: "start 3 nodes", run: (scale) => measure(Math.ceil(repetitions * Math.min(1, scale))) },
];

/** Reports the median start time as p50, and the slowest as p99. */
async function measure(count: number): Promise<Metrics> {
  await startOnce(); // The first start fills the page cache and the compile cache.
  const times: number[] = [];
  for (let i = 0; i < count; i++) times.push(await startOnce());
  return { ...noMetrics, p50Ms: median(times), p99Ms: Math.max(...times) };
}

/** Returns the milliseconds from spawning three empty nodes until a first record is replicated. */
function startOnce(): Promise<number> {
  return withStoppedCluster(async (cluster) => {
    const startedMs = performance.now();
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await using client = new Client({ bootstrap: cluster.bootstrap, clientId: "bench" });
    const shape = { partitions: 3, replicationFactor: 3, durability: "fsync" } as const;
    const topic = await createTopic(client, shape);
    await client.producer({ acks: "all" }).send(topic, { value: "first" });
    return performance.now() - startedMs;
  });
}
