import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { rename } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { Client } from "@sordini/client";
import { retryWhileBusy } from "@sordini/platform";
import {
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { type Cluster, startCluster } from "@sordini/testing";
import kafkajs from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";

const directory = mkdtempSync(join(tmpdir(), "sordini-tls-"));
const [oldCa, newCa] = [await createCa(), await createCa()];
const alice = { ...(await issueClientCertificate(oldCa, { name: "alice" })), ca: oldCa.cert };
let cluster: Cluster;

async function write(name: string, contents: string): Promise<string> {
  writeFileSync(join(directory, "new"), contents);
  await retryWhileBusy(() => rename(join(directory, "new"), join(directory, name)));
  return join(directory, name);
}

async function writeNodeCertificate(ca: typeof oldCa): Promise<string> {
  const { key, cert } = await issueNodeCertificate(ca, { nodeId: 1, hosts: ["127.0.0.1"] });
  return write("node.pem", key + cert);
}

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 1,
    settings: {
      // The test cluster's client listener is always named PLAINTEXT.
      "listener.security.protocol.map": "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT",
      "ssl.keystore.location": await writeNodeCertificate(oldCa),
      "ssl.truststore.location": await write("ca.pem", oldCa.cert),
      "ssl.client.auth": "required",
      "sordini.tls.reload.interval.ms": "20",
    },
  });
});

afterAll(async () => {
  await cluster.close();
  rmSync(directory, { recursive: true });
});

function kafkaWith(ssl: ConnectionOptions | false, retries = 5): kafkajs.Kafka {
  const logLevel = kafkajs.logLevel.NOTHING;
  return new kafkajs.Kafka({ brokers: [cluster.bootstrap], ssl, logLevel, retry: { retries } });
}

async function producerWith(ssl: ConnectionOptions): Promise<kafkajs.Producer> {
  const producer = kafkaWith(ssl).producer({ createPartitioner: () => () => 0 });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  return producer;
}

/** Returns the node's log lines that contain `text`, without those of the audit log. */
function linesWith(text: string): string[] {
  const lines = readFileSync(cluster.nodes[0]?.logFile ?? "", "utf8").split("\n");
  return lines.filter((line) => line.includes(text) && !line.includes('"operation"'));
}

const wait = { timeout: 15_000 };

test("kafkajs and the SDK use mutual TLS on the same port", async () => {
  await using client = new Client({ bootstrap: cluster.bootstrap, tls: alice });
  await client.admin().createTopics([{ name: "both", partitions: 1 }]);
  const values = [randomBytes(700_000), randomBytes(10), randomBytes(700_000)];
  const producer = await producerWith(alice);
  for (const value of values) await producer.send({ topic: "both", messages: [{ value }] });

  const consumer = kafkaWith(alice).consumer({ groupId: "g", maxWaitTimeInMs: 50 });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: "both", fromBeginning: true });
  const received: Buffer[] = [];
  await consumer.run({
    eachMessage: async ({ message }) => void received.push(message.value as Buffer),
  });
  await expect.poll(() => received.length, wait).toBe(values.length);
  expect(Buffer.concat(received).equals(Buffer.concat(values))).toBe(true);
});

test.each([
  ["plaintext", false, "Rejected a plaintext connection on a TLS listener"],
  ["no certificate", { ca: oldCa.cert }, "the client sent none"],
  ["another CA", { ...alice, ca: newCa.cert }, "A TLS handshake failed"],
] as const)("a client with %s is refused, and the log says why", async (_, ssl, message) => {
  await expect(kafkaWith(ssl, 0).admin().connect()).rejects.toThrow(/Connection|Closed/);
  await expect.poll(() => linesWith(message), wait).toHaveLength(1);
});

test("S23: the CA changes under load without a failed send", async () => {
  const bothCas = oldCa.cert + newCa.cert;
  const bob = { ...(await issueClientCertificate(newCa, { name: "bob" })), ca: bothCas };
  const reloads = () => linesWith("Reloaded the TLS stores").length;
  await producerWith(alice);
  await write("ca.pem", bothCas);
  await expect.poll(reloads, wait).toBe(1);

  await using client = new Client({ bootstrap: cluster.bootstrap, tls: bob });
  await client.admin().createTopics([{ name: "rotation", partitions: 1 }]);
  const producer = await producerWith(bob);
  const offsets: number[] = [];
  const sendUntil = async (isDone: () => boolean): Promise<void> => {
    do {
      const [result] = await producer.send({ topic: "rotation", messages: [{ value: "v" }] });
      offsets.push(Number(result?.baseOffset));
    } while (!isDone());
  };
  await write("node.pem", "not a key store");
  await sendUntil(() => linesWith("Cannot reload the TLS stores").length === 1);
  await writeNodeCertificate(newCa);
  await sendUntil(() => reloads() === 2);
  await write("ca.pem", newCa.cert);
  await sendUntil(() => linesWith("its CA is no longer trusted").length === 1);

  expect(offsets).toEqual(offsets.map((_, index) => index));
  expect(linesWith("its CA is no longer trusted")[0]).toContain("CN=alice");
  await producerWith({ ...bob, ca: newCa.cert });
  const outdated = kafkaWith({ ...alice, ca: bothCas }, 0).admin();
  await expect(outdated.connect()).rejects.toThrow(/Connection|Closed/);
});
