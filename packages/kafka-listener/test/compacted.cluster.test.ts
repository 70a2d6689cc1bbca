import { Consumer } from "@platformatic/kafka";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";

// Consumers of both protocols must skip the offset gaps that compaction leaves.

const topic = "prices";
const keys = ["gold", "tin", "zinc"];
const values = Array.from({ length: 60 }, (_, i) => ({
  key: keys[i % 3] ?? null,
  value: `${i}`,
}));
/** Each batch gets its own segment, unless it shares a millisecond with the previous one. */
const config = {
  "cleanup.policy": "compact",
  "segment.ms": "1",
  "min.cleanable.dirty.ratio": "0.01",
};

type Found = readonly [key: string, value: string];

test("Kafka clients and the SDK read a compacted topic", async () => {
  let cleanings = 0;
  await using cluster = await startCluster({
    brokers: 1,
    settings: { "log.cleaner.backoff.ms": "50", "sordini.log.level": "debug" },
    onLogLine: (_, line) => void (cleanings += line.includes("Cleaned a log") ? 1 : 0),
  });
  const brokers = cluster.bootstrap.split(",");
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: topic, partitions: 1, replicationFactor: 1, config }]);
  const kafka = new Kafka({ clientId: "writer", brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer();
  await producer.connect();
  for (const message of values) await producer.send({ topic, messages: [message] });
  await producer.disconnect();
  await expect.poll(() => cleanings).toBeGreaterThan(0);
  // The restart empties the cache, which still holds the recent batches uncompacted.
  await cluster.node(1).stop();
  await cluster.node(1).start();

  for (const found of [await readWithKafkaClient(brokers), await readWithSdk(client)]) {
    expect(found.length).toBeLessThan(values.length);
    expect(found.map(([, value]) => Number(value))).toEqual(
      found.map(([, value]) => Number(value)).toSorted((a, b) => a - b),
    );
    expect(new Map(found)).toEqual(
      new Map([
        ["gold", "57"],
        ["tin", "58"],
        ["zinc", "59"],
      ]),
    );
  }
});

async function readWithKafkaClient(bootstrapBrokers: string[]): Promise<Found[]> {
  const consumer = new Consumer({ groupId: "none", clientId: "reader", bootstrapBrokers });
  const { topics } = await consumer.metadata({ topics: [topic] });
  const { id: topicId = "", partitions = [] } = topics.get(topic) ?? {};
  const found: Found[] = [];
  for (let fetchOffset = 0n; fetchOffset < BigInt(values.length);) {
    const position = { partition: 0, currentLeaderEpoch: -1, lastFetchedEpoch: -1, fetchOffset };
    const fetched = await consumer.fetch({
      node: partitions[0]?.leader ?? -1,
      topics: [{ topicId, partitions: [{ ...position, partitionMaxBytes: 1 << 20 }] }],
    });
    for (const batch of fetched.responses[0]?.partitions[0]?.records ?? []) {
      found.push(...batch.records.map(({ key, value }): Found => [String(key), String(value)]));
      fetchOffset = batch.firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
    }
  }
  await consumer.close();
  return found;
}

async function readWithSdk(client: Client): Promise<Found[]> {
  const found: Found[] = [];
  await using consumer = client.consumer({ from: "earliest" });
  for await (const { key, value, offset } of consumer.subscribe([topic])) {
    found.push([Buffer.from(key ?? []).toString(), Buffer.from(value ?? []).toString()]);
    if (offset === values.length - 1) break;
  }
  return found;
}
