import { Consumer, stringDeserializers } from "@platformatic/kafka";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

// A group migrates between the classic protocol and KIP-848 while it consumes, even if its members
// use different libraries.

const topic = "flights";
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 3,
    settings: { "group.consumer.heartbeat.interval.ms": "500" },
  });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: topic, partitions: 4, replicationFactor: 3 }]);
});
afterAll(() => cluster.close());

async function openClassic(groupId: string, onValue: (value: string) => void) {
  const brokers = cluster.bootstrap.split(",");
  const kafka = new Kafka({ clientId: "classic", brokers, logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({
    groupId,
    sessionTimeout: 10_000,
    heartbeatInterval: 500,
    maxWaitTimeInMs: 200,
  });
  let partitions: readonly number[] = [];
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    partitions = payload.memberAssignment[topic] ?? [];
  });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => onValue(String(message.value)) });
  return { partitions: () => partitions, close: () => consumer.disconnect() };
}

async function openKip848Member(groupId: string, onValue: (value: string) => void) {
  const consumer = new Consumer({
    groupId,
    clientId: "modern",
    bootstrapBrokers: cluster.bootstrap.split(","),
    groupProtocol: "consumer",
    maxWaitTime: 500,
    deserializers: stringDeserializers,
  });
  const stream = await consumer.consume({ topics: [topic], mode: "earliest" });
  stream.on("data", ({ value }) => onValue(value));
  const close = async (): Promise<void> => {
    await stream.close();
    await consumer.close();
  };
  return { partitions: () => consumer.assignments?.[0]?.partitions ?? [], close };
}

test("kafkajs shares its group with a KIP-848 member, and then leaves it", async () => {
  const found = new Set<string>();
  const onValue = (value: string): void => void found.add(value);
  const classic = await openClassic("delays", onValue);
  await expect.poll(() => classic.partitions().length).toBe(4);
  const modern = await openKip848Member("delays", onValue);
  const partitionCounts = () => [classic.partitions().length, modern.partitions().length];
  await expect.poll(partitionCounts).toEqual([2, 2]);
  expect(new Set([...classic.partitions(), ...modern.partitions()]).size).toBe(4);

  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using producer = client.producer();
  const values = Array.from({ length: 40 }, (_, i) => `flight ${i}`);
  const records = values.map((value) => ({ key: value, value }));
  await producer.sendMany(topic, records);
  await expect.poll(() => found.size).toBe(values.length);

  await classic.close();
  await expect.poll(() => modern.partitions().length).toBe(4);
  await modern.close();
});

test("kafkajs shares its group with the SDK, and later regains all partitions", async () => {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const consumer = client.consumer({ group: "arrivals" });
  const lookingAhead = consumer.run(/(?=f)/, () => {});
  await expect(lookingAhead).rejects.toMatchObject({ code: "INVALID_REGULAR_EXPRESSION" });
  const ran = consumer.run(/^fli/, () => {});
  await expect.poll(() => consumer.assignment.length).toBe(4);
  const classic = await openClassic("arrivals", () => {});
  await expect
    .poll(() => [classic.partitions().length, consumer.assignment.length])
    .toEqual([2, 2]);
  await Promise.all([consumer.close(), ran]);
  await expect.poll(() => classic.partitions().length).toBe(4);
  await classic.close();
});
