import { Client } from "@sordini/client";
import { type Cluster, createCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { bareCertificate } from "./bare-certificates.ts";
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

/** Makes the second of two nodes a broker only. */
function keepOneController(cluster: Cluster): void {
  const [voter = ""] = settingOf(cluster, 1, "controller.quorum.voters").split(",");
  const [listeners = ""] = settingOf(cluster, 2, "listeners").split(",");
  configure(cluster, 1, { "controller.quorum.voters": voter });
  configure(cluster, 2, {
    "controller.quorum.voters": voter,
    "process.roles": "broker",
    listeners,
  });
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

test("strict nodes with a certificate each need to be listed", async () => {
  const settings = { "sordini.node.authentication": "strict" };
  await using cluster = await createCluster({ brokers: 2, settings });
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

test("TLS without an authorizer accepts a certificate each, even one for servers", async () => {
  await using cluster = await createCluster({ brokers: 2, settings: protocols("SSL") });
  const serverOnly = await bareCertificate(ca, { subject: "CN=public", usage: "serverAuth" });
  configure(cluster, 1, storesIn(directoryOf(cluster, 1), serverOnly));
  configure(cluster, 2, storesIn(directoryOf(cluster, 2), await bareCertificate(ca)));
  await startAll(cluster);
  await using client = new Client({ bootstrap: cluster.bootstrap, tls: { ca: ca.cert } });
  await expectTransaction(client, 2);
  const message = expect.stringContaining("Brokers 1, 2: Every client that a listener");
  const { findings } = await client.admin().checkHealth();
  expect(findings).toContainEqual(expect.objectContaining({ code: "config-warnings", message }));
});

test("OAUTHBEARER between brokers, and a stored SCRAM user at the controller", async () => {
  const settings = {
    ...protocols("SASL_PLAINTEXT"),
    "inter.broker.listener.name": "PLAINTEXT",
    "sasl.enabled.mechanisms": "SCRAM-SHA-256",
    "listener.name.plaintext.sasl.enabled.mechanisms": "OAUTHBEARER,SCRAM-SHA-256",
    "sasl.mechanism.inter.broker.protocol": "OAUTHBEARER",
    "listener.name.plaintext.oauthbearer.sasl.jaas.config":
      `${modules}.oauthbearer.OAuthBearerLoginModule required ` +
      'unsecuredLoginStringClaim_sub="broker";',
    "sordini.initial.users": "n2:p",
  };
  await using cluster = await createCluster({ brokers: 2, settings });
  keepOneController(cluster);
  for (const { nodeId } of cluster.nodes) {
    const jaas = `${modules}.scram.ScramLoginModule required username="n${nodeId}" password="p";`;
    configure(cluster, nodeId, { "sasl.jaas.config": jaas });
  }
  await startAll(cluster);
  const sasl = { mechanism: "scram-sha-256", username: "n2", password: "p" } as const;
  await using client = new Client({ bootstrap: cluster.bootstrap, sasl });
  await expectTransaction(client, 2);
});

test("a broker that the others refuse is not ready until its certificate is replaced", async () => {
  const settings = {
    ...protocols("SSL", "PLAINTEXT"),
    "sordini.node.principals": "User:CN=node-1",
    "sordini.tls.reload.interval.ms": "100",
  };
  await using cluster = await createCluster({ brokers: 2, settings });
  keepOneController(cluster);
  for (const { nodeId } of cluster.nodes) {
    const stores = storesIn(directoryOf(cluster, nodeId), await nodeCertificate(nodeId, []));
    configure(cluster, nodeId, stores);
  }
  await cluster.node(1).start();
  const started = cluster.node(2).start();
  await using client = new Client({ bootstrap: cluster.bootstrap, tls: { ca: ca.cert } });
  const findings = async () => (await client.admin().checkHealth()).findings;
  const refused = expect.objectContaining({ code: "brokers-refused", examples: ["2"] });
  await expect.poll(findings, { timeout: 30_000 }).toContainEqual(refused);
  expect(await Promise.race([started, Promise.resolve(false)])).toBe(false);
  storesIn(directoryOf(cluster, 2), await nodeCertificate(1, []));
  await started;
  await expectTransaction(client, 2);
});
