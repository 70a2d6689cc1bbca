import { connect } from "node:net";
import { Consumer, type MessageToProduce, Producer, stringSerializers } from "@platformatic/kafka";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

// Runs unmodified Kafka clients against a real cluster. They know only the bootstrap servers.

const lines: string[] = [];
let cluster: Cluster;
let brokers: string[];

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, onLogLine: (_, line) => lines.push(line) });
  brokers = cluster.bootstrap.split(",");
});
afterAll(() => cluster.close());

const values = Array.from({ length: 50 }, (_, index) => `value ${index}`);

/** Reads partition 0 from offset 0, without a group. */
async function readAll(topic: string, count: number): Promise<string[]> {
  const consumer = new Consumer({ groupId: "none", clientId: "reader", bootstrapBrokers: brokers });
  const metadata = await consumer.metadata({ topics: [topic] });
  const { id: topicId, partitions } = metadata.topics.get(topic) ?? { id: "", partitions: [] };
  const found: string[] = [];
  let fetchOffset = 0n;
  while (found.length < count) {
    const position = { partition: 0, currentLeaderEpoch: -1, lastFetchedEpoch: -1, fetchOffset };
    const fetched = await consumer.fetch({
      node: partitions[0]?.leader ?? -1,
      topics: [{ topicId, partitions: [{ ...position, partitionMaxBytes: 1 << 20 }] }],
    });
    for (const batch of fetched.responses[0]?.partitions[0]?.records ?? []) {
      found.push(...batch.records.map(({ value }) => String(value)));
      fetchOffset = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
    }
  }
  await consumer.close();
  return found;
}

test("@platformatic/kafka reads what kafkajs produces to a new topic", async () => {
  const kafka = new Kafka({ clientId: "writer", brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ allowAutoTopicCreation: true });
  await producer.connect();
  for (const value of values) {
    const [sent] = await producer.send({ topic: "by-kafkajs", messages: [{ key: "k", value }] });
    expect(sent).toMatchObject({ errorCode: 0, baseOffset: value.slice("value ".length) });
  }
  await producer.disconnect();
  expect(await readAll("by-kafkajs", values.length)).toEqual(values);
});

test("the SDK reads what @platformatic/kafka produces, on the same port", async () => {
  const producer = new Producer({
    clientId: "writer",
    bootstrapBrokers: brokers,
    autocreateTopics: true,
    serializers: stringSerializers,
  });
  const messages: MessageToProduce<string, string, string, string>[] = values.map((value) => ({
    topic: "by-platformatic",
    key: "k",
    value,
    headers: { a: "b" },
  }));
  await producer.send({ messages });
  await producer.close();
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using consumer = client.consumer({ from: "earliest" });
  const found: string[] = [];
  for await (const { value } of consumer.subscribe(["by-platformatic"])) {
    found.push(Buffer.from(value ?? []).toString());
    if (found.length === values.length) break;
  }
  expect(found).toEqual(values);
});

let connectionCount = 0;

/** Uses the brokers in turn, because each one limits the rate of such log lines. */
function sendRaw(bytes: Uint8Array): Promise<void> {
  const port = Number(brokers[connectionCount++ % brokers.length]?.split(":")[1]);
  return new Promise((resolve) => {
    const socket = connect({ host: "127.0.0.1", port });
    socket.on("error", () => undefined);
    socket.on("data", () => undefined);
    socket.once("close", () => resolve());
    socket.write(bytes);
  });
}

/** An ApiVersions v0 request with an empty client id. */
const apiVersionsRequest = Buffer.from("0000000a00120000000000010000", "hex");

test.each([
  ["TLS", Buffer.from("160301020001000000", "hex"), "TLS"],
  ["HTTP/1", Buffer.from("GET / HTTP/1.1\r\n\r\n"), "HTTP/1"],
  ["a length of 2^31-1", Buffer.from("7fffffff00", "hex"), "2147483647 bytes"],
  ["10 MB of noise", Buffer.alloc(10_000_000, 0xa7), "socket.request.max.bytes"],
  [
    "noise behind a good request",
    Buffer.concat([apiVersionsRequest, Buffer.alloc(10_000_000, 0xa7)]),
    "Closed the connection of a Kafka client",
  ],
  ["an unknown API key", Buffer.from("0000000a7fff0000000000010000", "hex"), "API key 32767"],
])("%s closes only its own connection, and is logged once", async (_, bytes, logged) => {
  const before = lines.filter((line) => line.includes(logged)).length;
  await sendRaw(bytes);
  await expect.poll(() => lines.filter((line) => line.includes(logged)).length).toBe(before + 1);
  const kafka = new Kafka({ clientId: "friend", brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: "by-kafkajs", messages: [{ value: "still here" }] });
  await producer.disconnect();
  expect(cluster.nodes.every((node) => node.isRunning)).toBe(true);
});
