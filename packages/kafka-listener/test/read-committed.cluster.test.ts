import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";
import { Conversation } from "./conversation.ts";

const topic = "orders";

test("Fetch, ListOffsets and the SDK respect the isolation level", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: topic, partitions: 1, replicationFactor: 1 }]);
  const kafka = new Kafka({ brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ transactionalId: "writer" });
  await producer.connect();
  const begin = async (value: string) => {
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: [{ value }] });
    return transaction;
  };
  const conversation = await Conversation.open(cluster.bootstrap);
  const fetch = async (isolationLevel: number, fetchOffset: number) => {
    const topics = [
      { topic, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 4096 }] },
    ];
    const request = { isolationLevel, topics, maxWaitMs: 0, minBytes: 1, maxBytes: 4096 };
    const { responses } = await conversation.send(apis.fetch, 12, request);
    return responses[0]?.partitions[0];
  };
  const latest = async (isolationLevel: number) => {
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
    const request = { replicaId: -1, isolationLevel, topics };
    const response = await conversation.send(apis.listOffsets, 7, request);
    return response.topics[0]?.partitions[0]?.offset;
  };

  await (await begin("aborted")).abort();
  const open = await begin("committed");
  const offsets = { highWatermark: 3, lastStableOffset: 2 };
  const aborted = [{ producerId: expect.any(Number), firstOffset: 0 }];
  expect(await fetch(1, 0)).toMatchObject({ ...offsets, abortedTransactions: aborted });
  expect(await fetch(0, 0)).toMatchObject({ ...offsets, abortedTransactions: null });
  expect(await fetch(1, 2)).toMatchObject({ abortedTransactions: [], records: { length: 0 } });
  expect([await latest(0), await latest(1)]).toEqual([3, 2]);

  await open.commit();
  await using consumer = client.consumer({ from: "earliest" });
  const first = await consumer.subscribe([topic])[Symbol.asyncIterator]().next();
  expect(first.value).toMatchObject({ offset: 2 });
  conversation.close();
  await producer.disconnect();
});
