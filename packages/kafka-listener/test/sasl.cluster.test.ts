import { generateKeyPairSync, sign } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Client } from "@sordini/client";
import { type Cluster, createCluster, freePorts } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { Kafka, logLevel, type SASLOptions } from "kafkajs";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Conversation } from "./conversation.ts";

// One node has a SASL listener with every mechanism, and a plaintext one for its administration.

const directory = mkdtempSync(join(tmpdir(), "sordini-sasl-"));
const { publicKey, privateKey } = generateKeyPairSync("ed25519");
const lines: string[] = [];
const storedUser = { username: "a,b=c@d", password: "stored-secret" };
const lifetimeMs = 2_000;
let cluster: Cluster;
let client: Client;
let address: string;

beforeAll(async () => {
  const keySet = join(directory, "keys.json");
  writeFileSync(keySet, JSON.stringify({ keys: [publicKey.export({ format: "jwk" })] }));
  const jaasFile = join(directory, "jaas.conf");
  const module = "org.apache.kafka.common.security.plain.PlainLoginModule";
  writeFileSync(jaasFile, `outside.KafkaServer { ${module} required user_jaas="jaas-secret"; };`);
  const [inside, outside, controller] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  address = outside ?? "";
  cluster = await createCluster({
    brokers: 1,
    onLogLine: (_, line) => lines.push(line),
    nodeSettings: () => ({
      listeners: `INSIDE://${inside},OUTSIDE://${outside},CONTROLLER://${controller}`,
      "advertised.listeners": `INSIDE://${inside},OUTSIDE://${outside}`,
      "controller.quorum.voters": `1@${controller}`,
      "inter.broker.listener.name": "INSIDE",
      "listener.security.protocol.map":
        "INSIDE:PLAINTEXT,OUTSIDE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
      "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER",
      "sordini.sasl.jaas.file": jaasFile,
      "connections.max.reauth.ms": String(lifetimeMs),
      "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(keySet).href,
      "sasl.oauthbearer.expected.issuer": "provider",
      "sasl.oauthbearer.expected.audience": "kafka",
    }),
  });
  await Promise.all(cluster.nodes.map((node) => node.start()));
  client = new Client({ bootstrap: inside ?? "" });
  await client.admin().createTopics([{ name: "t", partitions: 1, replicationFactor: 1 }]);
  await setUser(storedUser.username);
});
afterAll(async () => {
  await client.close();
  await cluster.close();
  rmSync(directory, { recursive: true });
});

function setUser(name: string): Promise<void> {
  const mechanisms = ["SCRAM-SHA-256", "SCRAM-SHA-512"] as const;
  return client.admin().setUser({ name, password: storedUser.password, mechanisms });
}

function token(audience: string): SASLOptions {
  const claims = { iss: "provider", aud: audience, sub: "service", exp: Date.now() / 1_000 + 600 };
  const signed = [{ alg: "EdDSA" }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  const value = `${signed}.${sign(null, Buffer.from(signed), privateKey).toString("base64url")}`;
  return { mechanism: "oauthbearer", oauthBearerProvider: () => Promise.resolve({ value }) };
}

/** It does not retry, so a closed connection fails the send. */
function producerOf(sasl: SASLOptions) {
  const options = { brokers: [address], logLevel: logLevel.NOTHING, retry: { retries: 0 } };
  return new Kafka({ ...options, sasl, reauthenticationThreshold: lifetimeMs / 4 }).producer();
}

const message = { topic: "t", messages: [{ value: "v" }] };

test.each<[string, SASLOptions]>([
  ["PLAIN as a JAAS user", { mechanism: "plain", username: "jaas", password: "jaas-secret" }],
  ["PLAIN as a stored user", { mechanism: "plain", ...storedUser }],
  ["SCRAM-SHA-256", { mechanism: "scram-sha-256", ...storedUser }],
  ["SCRAM-SHA-512", { mechanism: "scram-sha-512", ...storedUser }],
  ["OAUTHBEARER", token("kafka")],
])("S18: kafkajs logs in with %s and produces", async (_, sasl) => {
  const producer = producerOf(sasl);
  await producer.connect();
  expect(await producer.send(message)).toMatchObject([{ errorCode: 0 }]);
  await producer.disconnect();
});

test.each(["plain", "scram-sha-256"] as const)("a wrong %s password fails", async (mechanism) => {
  const sasl = { mechanism, ...storedUser, password: "wrong-secret" } as SASLOptions;
  await expect(producerOf(sasl).connect()).rejects.toThrow("Invalid username or password");
  await vi.waitUntil(() => lines.some((line) => line.includes("A SASL login failed")));
  expect(lines.join("\n")).not.toContain("-secret");
});

test("a token for another audience cannot produce", async () => {
  const producer = producerOf(token("mail"));
  await expect(producer.connect().then(() => producer.send(message))).rejects.toThrow(/closed/i);
  await producer.disconnect();
});

test("kafkajs keeps producing beyond the lifetime of its first login", async () => {
  const producer = producerOf({ mechanism: "scram-sha-256", ...storedUser });
  await producer.connect();
  const endMs = performance.now() + lifetimeMs + 500;
  while (performance.now() < endMs) {
    expect(await producer.send(message)).toMatchObject([{ errorCode: 0 }]);
  }
  await producer.disconnect();
});

test("deleting a user closes the connection of its parked fetch", async () => {
  await setUser("doomed");
  const broker = await Conversation.open(address);
  await broker.send(apis.saslHandshake, 1, { mechanism: "PLAIN" });
  const authBytes = Buffer.from(`\0doomed\0${storedUser.password}`);
  expect(await broker.send(apis.saslAuthenticate, 2, { authBytes })).toMatchObject({
    errorCode: 0,
  });
  const topics = [{ topic: "t", partitions: [{ fetchOffset: 0, partitionMaxBytes: 1 << 30 }] }];
  const request = { maxWaitMs: 60_000, minBytes: 1 << 20, topics };
  const ending = broker.send(apis.fetch, 12, request as never).catch(String);
  await client.admin().deleteUser("doomed");
  expect(await ending).toMatch(/closed the connection|ECONNRESET/);
  await vi.waitUntil(() => lines.some((line) => line.includes("Its user was deleted")));
});
