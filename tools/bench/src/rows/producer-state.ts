import { Client, type ClientOptions } from "@sordini/client";
import { createTopic, withCluster } from "../bench-cluster.ts";
import { type Benchmark, type Metrics, noMetrics } from "../row.ts";

const producerCount = 10_000;
/** The batches per producer. Each has one record. */
const batchesEach = 100;
const concurrentProducers = 250;
const responseMsMax = 1000;

export const producerStateBenchmarks: readonly Benchmark[] = [
  { name: `producer state of ${producerCount} producers`, run: measure },
];

/**
 * Measures the recovery of producer state. It writes a million batches from 10,000 producers to one
 * partition, kills and restarts the broker, and times the first idempotent produce.
 */
function measure(scale: number): Promise<Metrics> {
  return withCluster(
    async ({ client, cluster }) => {
      const shape = { partitions: 1, replicationFactor: 1, durability: "page-cache" } as const;
      const topic = await createTopic(client, shape);
      for (let remaining = producerCount * scale; remaining > 0; remaining -= concurrentProducers) {
        await Promise.all(Array.from({ length: concurrentProducers }, () => write(cluster, topic)));
      }
      const node = cluster.node(1);
      await node.kill();
      await node.start();
      const startedMs = performance.now();
      await using next = new Client({ bootstrap: cluster.bootstrap, clientId: "next" });
      await next.producer().send(topic, { value: "first" });
      const measured = performance.now() - startedMs;
      const first = {
        what: "first produce after the restart",
        measured,
        limit: responseMsMax,
        unit: "ms",
      };
      return { ...noMetrics, p50Ms: measured, targets: [first] };
    },
    { brokers: 1 },
  );
}

/** Uses a client of its own, because the producers of one client share their id. */
async function write(
  { bootstrap }: Pick<ClientOptions, "bootstrap">,
  topic: string,
): Promise<void> {
  await using client = new Client({ bootstrap });
  await using producer = client.producer({ batchBytes: 128 });
  const value = "x".repeat(60); // Two such records do not fit into one batch.
  await producer.sendMany(
    topic,
    Array.from({ length: batchesEach }, () => ({ value })),
  );
}
