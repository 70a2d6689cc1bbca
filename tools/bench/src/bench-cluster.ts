import { readFileSync } from "node:fs";
import { Client } from "@sordini/client";
import { type Cluster, type ClusterOptions, createCluster } from "@sordini/testing";

export const durabilities = ["fsync", "page-cache"] as const;
export type Durability = (typeof durabilities)[number];

export interface BenchCluster {
  readonly cluster: Cluster;
  /** Lives as long as the cluster. */
  readonly client: Client;
  readonly pids: readonly number[];
}

/**
 * Three nodes of their own for one row, so that a row measured alone and one measured after others
 * are the same. They and their data are gone afterwards, also when the bench is interrupted.
 */
export async function withCluster<T>(
  use: (bench: BenchCluster) => Promise<T>,
  options: ClusterOptions = {},
): Promise<T> {
  const started = async (cluster: Cluster): Promise<T> => {
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await using client = new Client({ bootstrap: cluster.bootstrap, clientId: "bench" });
    const pids = cluster.nodes.flatMap(({ pid }) => pid ?? []);
    const result = await use({ cluster, client, pids });
    await cluster.stop(); // not killed, so that a profiler in its processes can write what it saw
    return result;
  };
  return withStoppedCluster(started, options);
}

/** The same with nodes that are not started yet. */
export async function withStoppedCluster<T>(
  use: (cluster: Cluster) => Promise<T>,
  options: ClusterOptions = {},
): Promise<T> {
  await using cluster = await createCluster({ brokers: 3, ...options });
  const end = (): void => void cluster.close().finally(() => process.exit(130));
  process.once("SIGINT", end);
  process.once("SIGTERM", end);
  try {
    return await use(cluster);
  } catch (error) {
    throw reasonOf(cluster) ?? error;
  } finally {
    process.off("SIGINT", end);
    process.off("SIGTERM", end);
  }
}

/** A node that ended by itself explains what its clients saw, and matters more. */
function reasonOf({ nodes }: Cluster): Error | undefined {
  const ended = nodes.find(({ lastExit: ending }) => ending !== null && ending.signal === null);
  if (ended === undefined) return undefined;
  const words = readFileSync(ended.logFile, "utf8").split("\n").slice(-lastWordsMax).join("\n");
  return new Error(`node ${ended.nodeId} ended with code ${ended.lastExit?.code}:\n${words}`);
}

const lastWordsMax = 20;

export interface TopicShape {
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly durability: Durability;
}

/** Creates the topic of a row; returns its name. */
export async function createTopic(client: Client, shape: TopicShape): Promise<string> {
  const { partitions, replicationFactor, durability } = shape;
  const config = { "sordini.durability": durability };
  const name = "bench";
  await client.admin().createTopics([{ name, partitions, replicationFactor, config }]);
  return name;
}
