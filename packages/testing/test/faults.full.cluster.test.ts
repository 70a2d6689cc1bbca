import { once } from "node:events";
import { connect } from "node:net";
import { Client, string } from "@sordini/client";
import { expect, test } from "vitest";
import { type Cluster, createCluster, startCluster } from "../src/index.ts";

test("an isolated leader is replaced, also on a broker that was added", async () => {
  await using cluster = await startCluster({ faults: true, secure: true });
  await cluster.addBroker();
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await admin.createTopics([
    { name: "orders", assignments: [{ partition: 0, replicas: [4, 1, 2] }] },
  ]);
  const partition = async () => (await admin.describeTopics(["orders"]))[0]?.partitions[0];
  const producer = client.producer();
  await producer.send("orders", { value: "before" });

  cluster.faults.isolate(4);
  await producer.send("orders", { value: "during" });
  await expect.poll(async () => (await partition())?.isr).not.toContain(4);
  cluster.faults.heal();
  await expect.poll(async () => (await partition())?.isr).toContain(4);
  expect(await valuesOf(cluster, "orders")).toEqual(["before", "during"]);
});

test("a slow disk delays a write, and a power cut loses only unsynced records", async () => {
  await using cluster = await startCluster({ brokers: 1, faults: true });
  await using client = new Client(cluster.clientOptions);
  const config = { "sordini.durability": "page-cache" };
  await client.admin().createTopics([{ name: "synced" }, { name: "cached", config }]);
  const producer = client.producer();
  await producer.send("synced", { value: "fast" });
  await producer.send("cached", { value: "first" });

  cluster.faults.slowDisk(1, { syncMs: 400 });
  const startMs = performance.now();
  await producer.send("synced", { value: "slow" });
  expect(performance.now() - startMs).toBeGreaterThanOrEqual(400);

  cluster.faults.slowDisk(1, { syncMs: Number.POSITIVE_INFINITY });
  await producer.send("cached", { value: "unsynced" });
  await cluster.faults.cutPower();
  cluster.faults.heal();
  await cluster.start();
  expect(await valuesOf(cluster, "synced")).toEqual(["fast", "slow"]);
  expect(await valuesOf(cluster, "cached")).not.toContain("unsynced");
});

test("clients reach a node that is isolated only from nodes, until they are dropped", async () => {
  await using cluster = await startCluster({ brokers: 1, faults: true });
  cluster.faults.isolate(1, { fromClients: false });
  const socket = connect(Number(cluster.bootstrap.split(":")[1]), "127.0.0.1");
  const apiVersionsRequest = Buffer.from("0000000a00120000000000010000", "hex");
  socket.write(apiVersionsRequest);
  await once(socket, "data");
  cluster.faults.dropConnections(1);
  expect(await once(socket, "error")).toMatchObject([{ code: "ECONNRESET" }]);
});

test("mistakes get errors that say what would be right", async () => {
  await using plain = await createCluster({ brokers: 1 });
  expect(() => plain.faults).toThrow("{ faults: true }");
  await using cluster = await createCluster({ brokers: 1, faults: true });
  expect(() => cluster.faults.isolate(2)).toThrow("Node 2 not found");
  expect(() => cluster.faults.slowDisk(1, { syncMs: -1 })).toThrow("at least 0, got -1");
  expect(() => cluster.faults.slowDisk(1, 500 as never)).toThrow("must be { syncMs }, got 500");
});

async function valuesOf(cluster: Cluster, name: string): Promise<(string | null)[]> {
  await using client = new Client(cluster.clientOptions);
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const values = [];
  for await (const { value } of consumer.subscribe({ name, value: string })) values.push(value);
  return values;
}
