import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Client } from "../../src/index.ts";
import { collect } from "./collect.ts";

const topic = "fetched";
const partitions = [0, 1, 2];
const sizes = [700, 700, 20_000, 700, 700, 700];
let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client(cluster.clientOptions);
  const replicas = [cluster.nodes[0]!.nodeId];
  const assignments = partitions.map((partition) => ({ partition, replicas }));
  const config = { "min.insync.replicas": "1" };
  await client.admin().createTopics([{ name: topic, assignments, config }]);
  const producer = client.producer();
  for (const size of sizes) {
    const value = new Uint8Array(size);
    await Promise.all(partitions.map((partition) => producer.send(topic, { partition, value })));
  }
});
afterAll(async () => {
  await client.close();
  await cluster.close();
});

test("partitions share a small buffer, even with batches that exceed it", async () => {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true, fetchBytes: 2_000 });
  const records = await collect(consumer.subscribe(topic), (record) => record);
  for (const partition of partitions) {
    const own = records.filter((record) => record.partition === partition);
    expect(own.map(({ value }) => value?.length)).toEqual(sizes);
  }
  expect(new Set(records.slice(0, 4).map(({ partition }) => partition)).size).toBe(3);
});

test("a seek or a resume does not wait for the fetch in flight", async () => {
  await using consumer = client.consumer({ from: 5, maxWaitMs: 300_000 });
  const records = consumer.subscribe(topic);
  for (const _ of partitions) await records.next();
  for (const partition of [...partitions, ...partitions]) {
    await consumer.seek({ topic, partition, to: 5 });
    expect((await records.next()).value).toMatchObject({ partition, offset: 5 });
    consumer.pause([{ topic, partition }]);
    await consumer.seek({ topic, partition, to: 5 });
    await consumer.lag();
    consumer.resume([{ topic, partition }]);
    expect((await records.next()).value).toMatchObject({ partition, offset: 5 });
  }
});

test("readBatches returns whole batches, and an error for each bad position", async () => {
  const positions = [0, 2, 99].map((offset, partition) => ({ topic, partition, offset }));
  const results = await client.admin().readBatches(positions, { bytesMax: 3_000 });
  expect(results.map(({ bytes, error }) => error?.code ?? bytes.length)).toEqual([
    770,
    20_072,
    "OFFSET_OUT_OF_RANGE",
  ]);
});
