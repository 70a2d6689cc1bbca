import { Client } from "@sordini/client";
import { createTopic, withCluster } from "../bench-cluster.ts";
import { type Benchmark, type Figures, noFigures } from "../row.ts";

const producerCount = 10_000;
/** Each batch is one record. */
const batchesEach = 100;
const producersAtOnce = 250;
const answerMsMax = 1000;

export const knownProducersBenchmarks: readonly Benchmark[] = [
  { name: `${producerCount} known producers`, run: measure },
];

/**
 * A million batches of ten thousand producers lie in one partition, and its node is killed: how
 * long, once it serves again, until it answers the first producer that wants to be told from them?
 */
function measure(scale: number): Promise<Figures> {
  return withCluster(
    async ({ client, cluster }) => {
      const shape = { partitions: 1, replicationFactor: 1, durability: "page-cache" } as const;
      const topic = await createTopic(client, shape);
      for (let left = producerCount * scale; left > 0; left -= producersAtOnce) {
        await Promise.all(Array.from({ length: producersAtOnce }, () => write(client, topic)));
      }
      const node = cluster.node(1);
      await node.kill();
      await node.start();
      const startedMs = performance.now();
      await using next = new Client({ bootstrap: cluster.bootstrap, clientId: "next" });
      await next.producer().send(topic, { value: "first" });
      const measured = performance.now() - startedMs;
      const first = { what: "first answer", measured, limit: answerMsMax, unit: "ms" };
      return { ...noFigures, p50Ms: measured, floors: [first] };
    },
    { brokers: 1 },
  );
}

async function write(client: Client, topic: string): Promise<void> {
  await using producer = client.producer({ batchBytes: 128 });
  const value = "x".repeat(60); // two of them are more than a batch
  await producer.sendMany(
    topic,
    Array.from({ length: batchesEach }, () => ({ value })),
  );
}
