import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, type ClusterOptions, createCluster } from "@sordini/testing";

/** Creates a cluster whose nodes have no configured cluster id. */
export async function createUnnamed(
  brokers: number,
  options: ClusterOptions = {},
): Promise<Cluster> {
  const cluster = await createCluster({ ...options, brokers });
  for (const { nodeId } of cluster.nodes) {
    const file = join(cluster.directory, `node-${nodeId}`, "server.properties");
    writeFileSync(file, readFileSync(file, "utf8").replace(/^sordini\.cluster\.id=.*\n/m, ""));
  }
  return cluster;
}
