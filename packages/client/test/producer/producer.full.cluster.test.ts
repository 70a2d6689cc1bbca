import { startCluster } from "@sordini/compat/test-cluster";
import { afterAll, expect, test } from "vitest";
import { Client, ProducerFencedError, type ProducerOptions } from "../../src/index.ts";
import { createInput, createTopic, read, readSettled } from "../transactions/support.ts";

const cluster = await startCluster({ brokers: 1 });
const client = new Client({ bootstrap: cluster.bootstrap });
const values = Array.from({ length: 200 }, (_, index) => String(index).padEnd(100));
const records = values.map((value) => ({ key: "k", value }));

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await cluster.close();
});

test.each<ProducerOptions>([
  { acks: 0 },
  { acks: 1 },
  { compression: "gzip" },
  { compression: "snappy" },
  { compression: "lz4" },
  { compression: "zstd" },
])("records keep their order with %o", async (options) => {
  const { topic } = await createInput(client, 1); // The leader is now ready, which acks=0 needs.
  const producer = client.producer({ ...options, batchBytes: 2_000 });
  await producer.sendMany(topic, records);
  await producer.close();
  await expect.poll(() => read(client, topic)).toEqual(["0", ...values]);
});

test("a batch is split until only its invalid records fail", async () => {
  const other = await createTopic(client);
  const topic = { ...other, name: `${other.name}-compacted` };
  const config = { "max.message.bytes": "4000", "cleanup.policy": "compact" };
  await client.admin().createTopics([{ name: topic.name, partitions: 1, config }]);
  await using producer = client.producer();
  await producer.send(topic, { key: "k", value: "first" });
  const all = [{ value: "no key" }, ...records, { key: "k", value: "x".repeat(5_000) }];
  const results = await Promise.allSettled(all.map((record) => producer.send(topic, record)));
  expect(results.filter(({ status }) => status === "rejected")).toMatchObject([
    { reason: { code: "INVALID_RECORD", message: expect.stringContaining("key") } },
    { reason: { code: "MESSAGE_TOO_LARGE" } },
  ]);
  expect(await read(client, topic)).toEqual(["first", ...values]);
});

test("a producer continues in a recreated topic", async () => {
  const topic = await createTopic(client);
  await using producer = client.producer();
  await producer.send(topic, { value: "old" });
  await client.admin().deleteTopics([topic.name]);
  await client.admin().createTopics([{ name: topic.name, partitions: 2 }]);
  await producer.sendMany(topic, records);
  expect(await read(client, topic)).toEqual(values);
});

test("a fenced producer does not abort the transaction of its successor", async () => {
  const topic = await createTopic(client);
  const begin = async (value: string) => {
    const tx = await client.producer({ transactionalId: topic.name }).transaction();
    await tx.send(topic, { value });
    return tx;
  };
  const [fenced, successor] = [await begin("old"), await begin("new")];
  await expect(fenced.commit()).rejects.toHaveProperty("cause", expect.any(ProducerFencedError));
  await successor.commit();
  expect(await readSettled(client, topic)).toEqual(["new"]);
});

test("a static member commits in a transaction", async () => {
  const { topic } = await createInput(client, 1);
  const group = topic.name;
  await using producer = client.producer({ transactionalId: group });
  await using consumer = client.consumer({
    group,
    instanceId: "a",
    from: "earliest",
    autoCommitMs: false,
  });
  await consumer.subscribe(topic).next();
  await using tx = await producer.transaction();
  const partition = { topic: topic.name, partition: 0 };
  await tx.sendOffsets(consumer, [{ ...partition, offset: 1 }]);
  await tx.commit();
  await expect.poll(() => consumer.committed([partition])).toMatchObject([{ offset: 1 }]);
});
