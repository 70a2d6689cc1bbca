import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { expect, test } from "vitest";

// These tests start clusters without a configured cluster id.

async function createUnnamed(brokers: number): Promise<Cluster> {
  const cluster = await createCluster({ brokers });
  for (const { nodeId } of cluster.nodes) {
    const file = join(cluster.directory, `node-${nodeId}`, "server.properties");
    writeFileSync(file, readFileSync(file, "utf8").replace(/^sordini\.cluster\.id=.*\n/m, ""));
  }
  return cluster;
}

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

test("a node that waits for the other controllers logs a warning and can be stopped", async () => {
  await using cluster = await createUnnamed(2);
  const started = cluster.node(1).start();
  started.catch(() => undefined); // The rejection is checked below.
  const log = (): string => readFileSync(cluster.node(1).logFile, "utf8");
  await expect.poll(log, { timeout: 20_000 }).toContain("controller 2 did not respond");
  const other = readFileSync(join(cluster.directory, "node-2", "server.properties"), "utf8");
  const port = /CONTROLLER:\/\/127\.0\.0\.1:(\d+)/.exec(other)?.[1];
  expect(log()).toContain(`2 at 127.0.0.1:${port}: `);
  expect(log()).toContain("Start the missing controllers");
  await expect.poll(log, { timeout: 20_000 }).toMatch(/(Waiting for the cluster id[^]*){2}/);
  await cluster.node(1).stop();
  await expect(started).rejects.toThrow("exited with code 0 during startup");
});
