import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Cluster, createCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import {
  clientCertificate,
  configure,
  directoryOf,
  logOf,
  nodeCertificate,
  protocols,
  type Settings,
  settingOf,
  storesIn,
} from "./test-cluster.ts";

// Health checks with --bootstrap-controller (KIP-919), in clusters that have no broker yet.

const program = fileURLToPath(new URL("../../../cli/bin/sordini.js", import.meta.url));
const impatient = { "default.api.timeout.ms": "1000" };

async function startControllers(cluster: Cluster, ...settings: Settings[]): Promise<void> {
  for (const { nodeId } of cluster.nodes) {
    const [, listeners = ""] = settingOf(cluster, nodeId, "listeners").split(",");
    configure(cluster, nodeId, { "process.roles": "controller", listeners }, ...settings);
  }
  await Promise.all(cluster.nodes.map((node) => node.start()));
}

/** Resolves to the output of the health check if it passes, and otherwise to its errors. */
function check(cluster: Cluster, nodeId: number, properties: Settings = {}): Promise<string> {
  const file = join(cluster.directory, "client.properties");
  writeFileSync(
    file,
    Object.entries(properties)
      .map((pair) => pair.join("="))
      .join("\n"),
  );
  const flags = ["--bootstrap-controller", settingOf(cluster, nodeId, "listeners")];
  const words = ["metadata-quorum", ...flags, "--command-config", file, "describe", "--status"];
  return new Promise((resolve) => {
    execFile(process.execPath, [program, "kafka", ...words], (error, stdout, stderr) =>
      resolve(error === null ? stdout : stderr),
    );
  });
}

test("the check passes through a leader and a follower, and fails without a majority", async () => {
  await using cluster = await createCluster({ brokers: 2 });
  await startControllers(cluster);
  for (const nodeId of [1, 2]) {
    expect(await check(cluster, nodeId)).toMatch(/LeaderId: +[12]\n.*"id": 1.*"id": 2/s);
  }
  await cluster.node(2).kill();
  expect(await check(cluster, 1, impatient)).toContain("TimeoutException");
});

test("the check needs a login and the permissions", async () => {
  const loginOf = (user: string, password = user) =>
    "org.apache.kafka.common.security.plain.PlainLoginModule required " +
    `username="${user}" password="${password}"`;
  await using cluster = await createCluster({ brokers: 1 });
  await startControllers(cluster, protocols("SASL_PLAINTEXT"), {
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.jaas.config": `${loginOf("node")} user_node="node" user_ops="ops" user_alice="alice";`,
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:node;User:ops",
  });
  const checkAs = (user: string, password?: string) =>
    check(cluster, 1, {
      "security.protocol": "SASL_PLAINTEXT",
      "sasl.mechanism": "PLAIN",
      "sasl.jaas.config": `${loginOf(user, password)};`,
    });
  expect(await checkAs("ops")).toMatch(/LeaderId: +1/);
  expect(await checkAs("alice")).toContain("ClusterAuthorizationException");
  expect(await checkAs("ops", "wrong")).toContain("SaslAuthenticationException");
  expect(await check(cluster, 1, impatient)).toContain("check security.protocol");
});

test("without an authorizer, a listener that admits only nodes refuses other clients", async () => {
  await using cluster = await createCluster({ brokers: 1 });
  const own = storesIn(directoryOf(cluster, 1), await nodeCertificate(1));
  await startControllers(cluster, protocols("SSL"), own, { "ssl.client.auth": "required" });
  const tls = {
    "security.protocol": "SSL",
    "ssl.keystore.type": "PEM",
    "ssl.truststore.type": "PEM",
  };
  const checkWith = (stores: Settings) => {
    const paths = Object.entries(stores).map(([key, path]) => [key, path.replaceAll("\\", "/")]);
    return check(cluster, 1, { ...tls, ...(Object.fromEntries(paths) as Settings) });
  };
  expect(await checkWith(own)).toMatch(/LeaderId: +1/);
  const alice = storesIn(cluster.directory, await clientCertificate("alice"));
  expect(await checkWith({ ...alice, ...impatient })).toContain("TimeoutException");
  await expect.poll(() => logOf(cluster, 1)).toContain("this controller serves only nodes");
});
