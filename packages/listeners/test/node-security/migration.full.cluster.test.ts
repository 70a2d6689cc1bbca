import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import {
  ca,
  configure,
  directoryOf,
  expectTransaction,
  nodeCertificate,
  protocols,
  storesIn,
} from "./test-cluster.ts";

/** Restarts one node at a time, and checks that each mix of two steps replicates. */
async function rollTo(step: string, cluster: Cluster, client: Client): Promise<void> {
  for (const node of cluster.nodes) {
    await node.stop();
    configure(cluster, node.nodeId, { "sordini.tls.migration": step });
    await node.start();
    await expectTransaction(client, 3);
  }
}

/** Omits connections that have been reopened but not used yet, because they have no client id. */
async function openPlaintextClientsOf(client: Client): Promise<string[]> {
  const brokers = await client.admin().listConnections({ plaintextOnly: true });
  expect(brokers.map(({ error }) => error)).toEqual([null, null, null]);
  const open = brokers.flatMap(({ connections }) => connections.filter((each) => each.open));
  return [...new Set(open.map(({ clientId }) => clientId))].filter(Boolean).sort();
}

test("three rolling restarts secure a running cluster", { timeout: 240_000 }, async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const { bootstrap } = cluster;
  await using old = new Client({ bootstrap, clientId: "old" });
  await using secure = new Client({ bootstrap, clientId: "new", tls: { ca: ca.cert } });
  await expectTransaction(old, 3);
  for (const { nodeId } of cluster.nodes) {
    const stores = storesIn(directoryOf(cluster, nodeId), await nodeCertificate(nodeId));
    configure(cluster, nodeId, protocols("SSL"), stores);
  }

  await rollTo("accept-both", cluster, old);
  const nodes = ["sordini-node-1", "sordini-node-2", "sordini-node-3"];
  expect(await openPlaintextClientsOf(secure)).toEqual(["old", ...nodes]);

  await rollTo("dial-tls", cluster, old);
  expect(await openPlaintextClientsOf(secure)).toEqual(["old"]);
  await old.close();
  await expect.poll(() => openPlaintextClientsOf(secure)).toEqual([]);
  const [recent] = await secure.admin().listConnections({ nodeIds: [3], plaintextOnly: true });
  expect(recent?.connections).toContainEqual(expect.objectContaining({ clientId: "old" }));

  await rollTo("none", cluster, secure);
  await using late = new Client({ bootstrap, requestTimeoutMs: 2_000 });
  await expect(late.admin().describeCluster()).rejects.toThrow(/TLS/);

  const node = cluster.node(1);
  await node.stop();
  configure(cluster, 1, { "sordini.tls.migration": "dial-tls" });
  await expect(node.start()).rejects.toThrow("sordini.security.allow.downgrade=true");
  configure(cluster, 1, { "sordini.security.allow.downgrade": "true" });
  await node.start();
  await expectTransaction(secure, 3);
});
