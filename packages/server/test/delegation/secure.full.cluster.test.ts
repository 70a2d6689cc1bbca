import { delegationTokenOf } from "@sordini/http/token";
import {
  ca,
  expectTransaction,
  nodeCertificate,
  protocols,
  storesIn,
} from "@sordini/listeners/test-cluster";
import * as rpc from "@sordini/peers/rpc";
import { expect, onTestFinished, test } from "vitest";
import { InProcessCluster, statusOfStream, withAcls } from "../in-process-cluster.ts";

const scram = 'org.apache.kafka.common.security.scram.ScramLoginModule required username="node"';
const login = { "sasl.jaas.config": `${scram} password="secret";` };

test.each([
  ["TLS", protocols("SSL")],
  ["mutual TLS", { ...protocols("SSL"), "ssl.client.auth": "required" }],
  ["SASL over TLS", { ...protocols("SASL_SSL"), ...login }],
  [
    "SASL on a listener that also serves clients",
    { ...protocols("SASL_SSL"), ...login, "inter.broker.listener.name": "PLAINTEXT" },
  ],
])("a user has only its own rights when the nodes use %s", async (_, settings) => {
  await using cluster = await InProcessCluster.start(2, async (nodeId, directory) => ({
    ...settings,
    ...storesIn(directory, await nodeCertificate(nodeId)),
    ...withAcls,
    "super.users": "User:admin;User:node;User:CN=node-1;User:CN=node-2",
  }));
  await expectTransaction(await cluster.clientFor("admin"), 2);
  const mallory = await cluster.clientFor("mallory");
  await expect(mallory.admin().describeQuorum()).rejects.toThrow("User:mallory lacks");
});

test("S48: a super user cannot name another user, even with the broker's token", async () => {
  await using cluster = await InProcessCluster.start(1, async (nodeId, directory) => ({
    ...protocols("SASL_SSL"),
    ...login,
    ...storesIn(directory, await nodeCertificate(nodeId)),
    ...withAcls,
    "inter.broker.listener.name": "PLAINTEXT",
    "sordini.initial.users": "admin:admin-secret",
  }));
  const sasl = { mechanism: "scram-sha-512", username: "admin", password: "admin-secret" } as const;
  const security = { tls: { ca: ca.cert }, sasl };
  const channel = rpc.openChannel(cluster.endpointOf(1, "PLAINTEXT"), { security });
  onTestFinished(() => channel.close());
  const broker = cluster.server(1).served.metadata.image.brokers.get(1);
  const user = { principal: "User:ada", address: "192.0.2.1:1", listener: "HTTP", clientId: "" };
  const token = delegationTokenOf(broker?.incarnationId ?? "");
  const headers = { user: rpc.encodeDelegation(user), token };
  const { details } = await statusOfStream(channel, rpc.relayService.relay, headers);
  expect(details).toContain("User:admin is not a node");
});

test("brokers that advertise the same address to clients are still told apart", async () => {
  await using cluster = await InProcessCluster.start(2, () => ({
    "advertised.listeners": "PLAINTEXT://localhost:9092",
  }));
  const brokers = await (await cluster.clientFor("ada")).admin().describeLogDirs();
  const paths = brokers.flatMap(({ logDirs }) => logDirs.map(({ path }) => path));
  expect(new Set(paths).size).toBe(2);
});

test("a single node works although it cannot reach its advertised address", async () => {
  await using cluster = await InProcessCluster.start(1, () => ({
    "advertised.listeners": "PLAINTEXT://broker.invalid:9092",
  }));
  const admin = (await cluster.clientFor("ada")).admin();
  expect((await admin.describeCluster()).brokers).toMatchObject([{ host: "broker.invalid" }]);
  expect(await admin.describeLogDirs()).toMatchObject([{ error: null }]);
});
