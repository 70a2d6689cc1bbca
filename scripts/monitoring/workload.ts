import { setTimeout } from "node:timers/promises";
import { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";

/** The time between two rounds of records. */
const pauseMs = 100;

/**
 * Creates the topics, a quota, a queue and the group "stuck", which has no member. The topic
 * "strict" needs every broker, and "fragile" has its only replica on `fragileBroker`.
 */
export async function prepareCluster(client: Client, fragileBroker: number): Promise<void> {
  const admin = client.admin();
  await admin.createTopics([
    { name: "orders", partitions: 6 },
    { name: "backlog", partitions: 1 },
    { name: "strict", partitions: 3, config: { "min.insync.replicas": "3" } },
    { name: "fragile", assignments: [{ partition: 0, replicas: [fragileBroker] }] },
  ]);
  await admin.alterQuotas([{ entity: { clientId: "greedy" }, limits: { producerByteRate: 1024 } }]);
  await admin.resetQueue("idle", { topics: ["strict"], to: "earliest" });
  await using queue = client.queue("strict", { group: "idle" });
  await queue.add({ value: "tomorrow" }, { delayMs: 86_400_000 });
  await admin.resetGroupOffsets("stuck", { topics: ["backlog"], to: "earliest" });
}

/**
 * Produces and consumes until `stop` aborts. The group "healthy" keeps up, and "slow" reads one of
 * every five records. The records of "backlog" are an hour old, so its lag in seconds is large.
 */
export async function runWorkload(cluster: Cluster, stop: AbortSignal): Promise<void> {
  await using client = new Client(cluster.clientOptions);
  await using greedyClient = new Client({ ...cluster.clientOptions, clientId: "greedy" });
  const producer = client.producer();
  const greedy = greedyClient.producer();
  const consumer = client.consumer({ group: "healthy" });
  stop.addEventListener("abort", () => void consumer.close());
  const repeat = async (action: () => Promise<unknown>): Promise<void> => {
    while (!stop.aborted) await Promise.all([action(), setTimeout(pauseMs)]);
  };
  const oldRecord = () => ({ value: "old", timestampMs: Date.now() - 3_600_000 });
  let slowOffset = 0;
  await Promise.all([
    repeat(() => producer.send("orders", { key: crypto.randomUUID(), value: "order" })),
    repeat(() => greedy.send("orders", { value: "x".repeat(1024) })),
    repeat(async () => {
      await producer.sendMany("backlog", Array.from({ length: 5 }, oldRecord));
      slowOffset += 1;
      await client.admin().resetGroupOffsets("slow", { topics: ["backlog"], to: slowOffset });
    }),
    consumer.run("orders", () => undefined),
  ]);
}
