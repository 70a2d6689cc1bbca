import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { type Cluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { createUnnamed } from "./unnamed-cluster.ts";

// These tests start clusters without a configured cluster id.

const start = (cluster: Cluster, ...ids: number[]) =>
  Promise.all(ids.map((id) => cluster.node(id).start()));

async function clusterIdOf(cluster: Cluster): Promise<string> {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  return (await client.admin().describeCluster()).clusterId;
}

/** Returns the cluster id in the node's meta.properties. */
function storedId({ directory }: Cluster, nodeId: number): string | undefined {
  const file = join(directory, `node-${nodeId}`, "data", "meta.properties");
  return /^cluster\.id=(.*)$/m.exec(readFileSync(file, "utf8"))?.[1];
}

test("three voters agree on an id, keep it, and pass it to a node with a new disk", async () => {
  await using cluster = await createUnnamed(3);
  await start(cluster, 1, 2, 3);
  const clusterId = await clusterIdOf(cluster);
  expect(clusterId).toMatch(/^[A-Za-z0-9_-]{22}$/);
  expect([1, 2, 3].map((id) => storedId(cluster, id))).toEqual([clusterId, clusterId, clusterId]);

  await cluster.node(1).kill();
  rmSync(cluster.node(1).dataDirectory, { recursive: true });
  await start(cluster, 1);
  expect(storedId(cluster, 1)).toBe(clusterId);
  await cluster.stop();
  await start(cluster, 1, 2, 3);
  expect(await clusterIdOf(cluster)).toBe(clusterId);
});

test("single-node clusters generate different ids", async () => {
  await using one = await createUnnamed(1);
  await using other = await createUnnamed(1);
  await Promise.all([start(one, 1), start(other, 1)]);
  expect(await clusterIdOf(one)).not.toBe(await clusterIdOf(other));
});
