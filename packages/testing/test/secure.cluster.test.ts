import { statSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { supports } from "@sordini/platform";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { type Cluster, startCluster } from "../src/cluster.ts";

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, secure: true });
  await using client = new Client(cluster.clientOptions);
  await client.admin().createTopics([{ name: "shop-orders" }, { name: "payments" }]);
});
afterAll(() => cluster.close());

test("a new user may do what its permissions list, and nothing else", async () => {
  const permissions = { produce: ["shop-*"], consume: ["shop-orders"] };
  const user = await cluster.security.createUser("shop", permissions);
  await using client = new Client(user.clientOptions);
  await client.producer().send("shop-orders", { value: "pizza" });
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const offsets: number[] = [];
  for await (const { offset } of consumer.subscribe("shop-orders")) offsets.push(offset);
  expect(offsets).toEqual([0]);
  await expect(client.producer().send("payments", { value: "refund" })).rejects.toMatchObject({
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
});

test("the SDK's options still work after kafkajs has logged in", async () => {
  const admin = new Kafka({ ...cluster.kafkajsOptions, logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  await admin.disconnect();
  await using client = new Client(cluster.clientOptions);
  expect((await client.admin().describeCluster()).brokers).toHaveLength(1);
});

test.each(["scram-sha-512", "scram-sha-256", "plain"])("kafkajs logs in with %s", async (name) => {
  const options = cluster.kafkajsOptions;
  // kafkajs stores its authenticator in the `sasl` object, so a copy would keep the old mechanism.
  const { username, password } = options.sasl!;
  const login = { username, password, mechanism: name as "plain" };
  const admin = new Kafka({ ...options, sasl: login, logLevel: logLevel.NOTHING }).admin();
  onTestFinished(() => admin.disconnect());
  await admin.connect();
  expect(await admin.listTopics()).toContain("payments");
});

test("a client without the password is refused", async () => {
  const { bootstrap, tls } = cluster.clientOptions;
  await using client = new Client({ bootstrap, tls, requestTimeoutMs: 500 });
  await expect(client.admin().listTopics()).rejects.toThrow("pass the sasl option");
});

test.runIf(supports.fileModes)("only the owner can read the files that contain a secret", () => {
  const { directory } = cluster.security;
  const files = [
    join(directory, "ca.key"),
    join(directory, "admin.password"),
    cluster.security.storesOf(1).keyStoreFile,
    join(cluster.directory, "node-1", "server.properties"),
  ];

  expect(files.map((file) => statSync(file).mode & 0o777)).toEqual(files.map(() => 0o600));
});

test("a misspelled permission is refused", async () => {
  const creating = cluster.security.createUser("bob", { read: ["orders"] } as object);
  await expect(creating).rejects.toThrow('Unknown permission "read"');
});
