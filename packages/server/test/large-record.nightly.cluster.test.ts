import { createHash, randomBytes } from "node:crypto";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import kafkajs from "kafkajs";
import { expect, test } from "vitest";

const messageBytesMax = 100 << 20;
const topic = "large";

function digestOf(value: Uint8Array | null): string {
  return createHash("sha1")
    .update(value ?? "")
    .digest("hex");
}

test("records of 100 MiB are produced, replicated, recovered and consumed", async () => {
  const settings = { "message.max.bytes": `${messageBytesMax}`, "min.insync.replicas": "3" };
  await using cluster = await startCluster({ brokers: 3, settings });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: topic, partitions: 1, replicationFactor: 3 }]);
  const kafka = new kafkajs.Kafka({
    brokers: cluster.bootstrap.split(","),
    requestTimeout: 120_000,
    logLevel: kafkajs.logLevel.NOTHING,
  });
  // The headers of the batch and of the request count too.
  const random = randomBytes(messageBytesMax - 1024);
  const compressible = Buffer.alloc(random.length, "sordini");

  const kafkaProducer = kafka.producer({ idempotent: true });
  await kafkaProducer.connect();
  await kafkaProducer.send({ topic, timeout: 120_000, messages: [{ value: random }] });
  const compression = kafkajs.CompressionTypes.GZIP;
  await kafkaProducer.send({
    topic,
    timeout: 120_000,
    compression,
    messages: [{ value: compressible }],
  });
  await kafkaProducer.disconnect();
  await using producer = client.producer({ acks: "all" });
  await producer.send(topic, { value: random });
  const expected = [random, compressible, random].map(digestOf);

  await Promise.all(cluster.nodes.map((node) => node.kill()));
  await Promise.all(cluster.nodes.map((node) => node.start()));

  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const readBySdk: string[] = [];
  for await (const { value } of consumer.subscribe([topic])) readBySdk.push(digestOf(value));
  expect(readBySdk).toEqual(expected);

  const kafkaConsumer = kafka.consumer({ groupId: "readers" });
  const readByKafkajs: string[] = [];
  try {
    await kafkaConsumer.connect();
    await kafkaConsumer.subscribe({ topic, fromBeginning: true });
    await kafkaConsumer.run({
      eachMessage: async ({ message }) => void readByKafkajs.push(digestOf(message.value)),
    });
    await expect.poll(() => readByKafkajs, { timeout: 120_000 }).toEqual(expected);
  } finally {
    await kafkaConsumer.disconnect();
  }
}, 300_000);
