import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import {
  ca,
  clientCertificate,
  configure,
  directoryOf,
  expectTransaction,
  logOf,
  nodeCertificate,
  protocols,
  settingOf,
  storesIn,
} from "./test-cluster.ts";

// Clusters in the configurations that are common with Kafka replicate and run a transaction.

const modules = "org.apache.kafka.common.security";

function startAll(cluster: Cluster): Promise<unknown> {
  return Promise.all(cluster.nodes.map((node) => node.start()));
}

test("mutual TLS with separate roles, where brokers discover the controller", async () => {
  await using cluster = await createCluster({ brokers: 3 });
  const [, controller = ""] = settingOf(cluster, 1, "listeners").split(",");
  for (const { nodeId } of cluster.nodes) {
    const role = nodeId === 1 ? "controller" : "broker";
    const [client = ""] = settingOf(cluster, nodeId, "listeners").split(",");
    const stores = storesIn(directoryOf(cluster, nodeId), await nodeCertificate(nodeId, [role]));
    configure(cluster, nodeId, protocols("SSL"), stores, {
      "process.roles": role,
      listeners: nodeId === 1 ? controller : client,
      "controller.quorum.voters": "",
      "controller.quorum.bootstrap.servers": controller.replace("CONTROLLER://", ""),
      "ssl.client.auth": "required",
      "transaction.state.log.replication.factor": "2",
    });
  }
  await startAll(cluster);
  const bootstrap = cluster.bootstrap.split(",").slice(1);
  const tls = { ca: ca.cert, ...(await clientCertificate("alice")) };
  await using client = new Client({ bootstrap, tls });
  await expectTransaction(client, 2);
});

test("TLS with one shared certificate, where controllers agree on a cluster id", async () => {
  await using cluster = await createCluster({ settings: { "sordini.cluster.id": "" } });
  const stores = storesIn(cluster.directory, await nodeCertificate(0, []));
  for (const { nodeId } of cluster.nodes) configure(cluster, nodeId, protocols("SSL"), stores);
  await startAll(cluster);
  await using client = new Client({ bootstrap: cluster.bootstrap, tls: { ca: ca.cert } });
  await expectTransaction(client, 3);
});

test("TLS with one certificate for each node needs the nodes to be listed", async () => {
  await using cluster = await createCluster({ brokers: 2 });
  for (const { nodeId } of cluster.nodes) {
    const stores = storesIn(directoryOf(cluster, nodeId), await nodeCertificate(nodeId, []));
    configure(cluster, nodeId, protocols("SSL"), stores);
  }
  const refusedStarts = cluster.nodes.map((node) => node.start().catch(() => undefined));
  const fix = "User:CN=node-2 is not a node. If it is one, add it to sordini.node.principals";
  for (const { nodeId } of cluster.nodes) {
    await expect.poll(() => logOf(cluster, nodeId), { timeout: 30_000 }).toContain(fix);
  }
  for (const node of cluster.nodes) {
    await node.kill();
    configure(cluster, node.nodeId, { "super.users": "User:CN=node-1;User:CN=node-2" });
  }
  await Promise.all(refusedStarts);
  await startAll(cluster);
  await using client = new Client({ bootstrap: cluster.bootstrap, tls: { ca: ca.cert } });
  await expectTransaction(client, 2);
});

test("SASL/SCRAM with one shared user", async () => {
  const settings = {
    ...protocols("SASL_PLAINTEXT"),
    "sasl.jaas.config": `${modules}.scram.ScramLoginModule required username="node" password="n";`,
    "sordini.initial.users": "alice:alice-secret",
  };
  await using cluster = await createCluster({ brokers: 3, settings });
  await startAll(cluster);
  const sasl = { mechanism: "scram-sha-512", username: "alice", password: "alice-secret" } as const;
  await using client = new Client({ bootstrap: cluster.bootstrap, sasl });
  await expectTransaction(client, 3);
});

test("SASL/PLAIN over TLS with one user for each node", async () => {
  await using cluster = await createCluster({ brokers: 2 });
  const stores = storesIn(cluster.directory, await nodeCertificate(0, []));
  for (const { nodeId } of cluster.nodes) {
    configure(cluster, nodeId, protocols("SASL_SSL"), stores, {
      "inter.broker.listener.name": "PLAINTEXT",
      "sasl.enabled.mechanisms": "PLAIN",
      "sasl.jaas.config":
        `${modules}.plain.PlainLoginModule required username="n${nodeId}" password="p${nodeId}" ` +
        'user_n1="p1" user_n2="p2" user_alice="a";',
      "super.users": "User:n1;User:n2",
    });
  }
  await startAll(cluster);
  const sasl = { mechanism: "plain", username: "alice", password: "a" } as const;
  await using client = new Client({ bootstrap: cluster.bootstrap, tls: { ca: ca.cert }, sasl });
  await expectTransaction(client, 2);
});
