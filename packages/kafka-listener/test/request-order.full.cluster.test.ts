import { once } from "node:events";
import { connect } from "node:net";
import { crc32c } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis, encodeRequest } from "@sordini/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Conversation } from "./conversation.ts";

let cluster: Cluster;
/** The addresses of brokers 1 and 2. */
let addresses: [string, string];

beforeAll(async () => {
  cluster = await startCluster({ brokers: 2 });
  addresses = cluster.bootstrap.split(",") as [string, string];
});
afterAll(() => cluster.close());

function createRequest(name: string, leader: number) {
  const assignments = [{ partitionIndex: 0, brokerIds: [leader] }];
  return { topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }] };
}

function produceRequest(name: string, { acks = 1, index = 0, value = "x" } = {}) {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  builder.append({ value }, 1000);
  const partitionData = [{ index, records: builder.build({ crc32c }) }];
  return { acks, timeoutMs: 30_000, topicData: [{ name, partitionData }] };
}

async function produce(broker: Conversation, name: string, index = 0) {
  const { responses } = await broker.send(apis.produce, 9, produceRequest(name, { index }));
  return responses[0]?.partitionResponses[0];
}

async function latestOffset(broker: Conversation, name: string): Promise<number | undefined> {
  const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const listed = await broker.send(apis.listOffsets, 7, { replicaId: -1, topics });
  return listed.topics[0]?.partitions[0]?.offset;
}

// This test comes first, so that its client is the one for which broker 2 loads its Kafka listener.
test("acks=0 records are stored when their client closes right after sending", async () => {
  const admin = await Conversation.open(addresses[0]);
  await admin.send(apis.createTopics, 7, createRequest("closing", 2));
  admin.close();
  for (const count of [1, 300]) {
    const [host = "", port] = addresses[1].split(":");
    const socket = connect({ host, port: Number(port) });
    const frames = Array.from({ length: count }, (_, correlationId) => {
      const request = produceRequest("closing", { acks: 0, value: "x".repeat(1_000) });
      return encodeRequest(apis.produce, { apiVersion: 9, correlationId, clientId: "" }, request);
    });
    socket.end(Buffer.concat(frames.flat()));
    await once(socket.resume(), "close");
  }
  const leader = await Conversation.open(addresses[1]);
  await expect.poll(() => latestOffset(leader, "closing"), { timeout: 10_000 }).toBe(301);
  leader.close();
});

test("pipelined DeleteTopics, CreateTopics, Produce and ListOffsets keep their order", async () => {
  const broker = await Conversation.open(addresses[0]);
  for (let round = 0; round < 5; round++) {
    const [, created, first, second, latest] = await Promise.all([
      broker.send(apis.deleteTopics, 5, { topicNames: ["again"], timeoutMs: 30_000 }),
      broker.send(apis.createTopics, 7, createRequest("again", 1)),
      produce(broker, "again"),
      produce(broker, "again"),
      latestOffset(broker, "again"),
    ]);
    expect(created.topics).toMatchObject([{ errorCode: 0 }]);
    expect([first?.baseOffset, second?.baseOffset, latest]).toEqual([0, 1, 2]);
  }
  broker.close();
});

test("a leader accepts the first record of a partition created elsewhere", async () => {
  const admin = await Conversation.open(addresses[0]);
  const leader = await Conversation.open(addresses[1]);
  await admin.send(apis.createTopics, 7, createRequest("growing", 2));
  expect(await produce(leader, "growing")).toMatchObject({ errorCode: 0 });
  const topics = [{ name: "growing", count: 2, assignments: [{ brokerIds: [2] }] }];
  await admin.send(apis.createPartitions, 3, { topics, timeoutMs: 30_000, validateOnly: false });
  expect(await produce(leader, "growing", 1)).toMatchObject({ errorCode: 0 });
  admin.close();
  leader.close();
});
