import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type CertificateAndKey,
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { createCluster, freePorts } from "@sordini/testing";
import { expect, onTestFinished, test } from "vitest";
import { runIn } from "../support/console.ts";
import { temporaryDirectory } from "../support/temporary.ts";

// Health checks with --bootstrap-controller (KIP-919), in clusters that have no broker yet.

type Settings = Readonly<Record<string, string>>;

const impatient = { "default.api.timeout.ms": "1000" };

async function startControllers(count: number, settings: Settings = {}) {
  const addresses = (await freePorts(count)).map((port) => `127.0.0.1:${port}`);
  const cluster = await createCluster({
    brokers: count,
    nodeSettings: (nodeId) => ({
      ...settings,
      "process.roles": "controller",
      listeners: `CONTROLLER://${addresses[nodeId - 1]}`,
      "controller.quorum.voters": addresses.map((each, index) => `${index + 1}@${each}`).join(),
    }),
  });
  onTestFinished(() => cluster.close());
  await Promise.all(cluster.nodes.map((node) => node.start()));
  /** Resolves to the output of the health check if it passes, and otherwise to its errors. */
  const check = async (nodeId: number, properties: Settings = {}) => {
    const pairs = Object.entries({ "default.api.timeout.ms": "20000", ...properties });
    const file = fileWith(pairs.map((pair) => pair.join("=")).join("\n"));
    const flags = [`--bootstrap-controller=${addresses[nodeId - 1]}`, "--command-config", file];
    const result = await runIn({}, ["kafka", "metadata-quorum", ...flags, "describe", "--status"]);
    return result.exitCode === 0 ? result.stdout : result.stderr;
  };
  return { cluster, check };
}

/** Returns a path that needs no escaping in a properties file. */
function fileWith(text: string): string {
  const path = join(temporaryDirectory(), "file");
  writeFileSync(path, text);
  return path.replaceAll("\\", "/");
}

test("the check passes through a leader and a follower, and fails without a majority", async () => {
  const { cluster, check } = await startControllers(2);
  for (const nodeId of [1, 2]) {
    expect(await check(nodeId)).toMatch(/LeaderId: +[12]\n.*"id": 1.*"id": 2/s);
  }
  await cluster.node(2).kill();
  expect(await check(1, impatient)).toContain("TimeoutException");
});

test("the check needs a login and the permissions", async () => {
  const loginOf = (user: string, password = user) =>
    "org.apache.kafka.common.security.plain.PlainLoginModule required " +
    `username="${user}" password="${password}"`;
  const { check } = await startControllers(1, {
    "listener.security.protocol.map": "CONTROLLER:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.jaas.config": `${loginOf("node")} user_node="node" user_ops="ops" user_alice="alice";`,
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:node;User:ops",
  });
  const checkAs = (user: string, password?: string) =>
    check(1, {
      "security.protocol": "SASL_PLAINTEXT",
      "sasl.mechanism": "PLAIN",
      "sasl.jaas.config": `${loginOf(user, password)};`,
    });
  expect(await checkAs("ops")).toMatch(/LeaderId: +1/);
  expect(await checkAs("alice")).toContain("ClusterAuthorizationException");
  expect(await checkAs("ops", "wrong")).toContain("SaslAuthenticationException");
  expect(await check(1, impatient)).toContain("check security.protocol");
});

const authorizer = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
};

test.each([
  ["there is no authorizer", {}],
  ["ACLs are only audited", { ...authorizer, "sordini.acl.audit.only": "true" }],
  [
    "they are anonymous",
    { ...authorizer, "super.users": "User:ANONYMOUS", "ssl.client.auth": "none" },
  ],
])("a listener that admits only nodes refuses other clients if %s", async (_, settings) => {
  const ca = await createCa();
  const storesOf = ({ key, cert }: CertificateAndKey) => ({
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": fileWith(key + cert),
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": fileWith(ca.cert),
  });
  const own = storesOf(await issueNodeCertificate(ca, { nodeId: 1, hosts: ["127.0.0.1"] }));
  const alice = storesOf(await issueClientCertificate(ca, { name: "alice" }));
  const { cluster, check } = await startControllers(1, {
    ...own,
    "listener.security.protocol.map": "CONTROLLER:SSL",
    "ssl.client.auth": "required",
    ...settings,
  });
  const tls = { "security.protocol": "SSL" };
  expect(await check(1, { ...tls, ...own })).toMatch(/LeaderId: +1/);
  expect(await check(1, { ...tls, ...alice, ...impatient })).toContain("TimeoutException");
  const log = () => readFileSync(cluster.node(1).logFile, "utf8");
  await expect.poll(log).toContain("this controller serves only nodes");
});
