import { expect, test } from "vitest";
import { Client, type ProducerOptions } from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

interface Fixture extends AsyncDisposable {
  readonly cluster: FakeCluster;
  readonly client: Client;
  readonly producer: ReturnType<Client["producer"]>;
}

async function setUp(partitions: number, options: ProducerOptions = {}): Promise<Fixture> {
  const cluster = await FakeCluster.start(2);
  cluster.createTopic("t", partitions);
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs: 2_000 });
  const producer = client.producer(options);
  await producer.ready("t");
  return {
    cluster,
    client,
    producer,
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

function numbers(count: number): string[] {
  return Array.from({ length: count }, (_, i) => String(i));
}

/** Returns the values of each partition in order. */
function stored(cluster: FakeCluster): readonly string[][] {
  return cluster.topics.get("t")?.partitions.map((log) => log.values()) ?? [];
}

test("records sent after a topic is recreated go to the new topic", async () => {
  await using w = await setUp(3);
  await w.producer.sendMany(
    "t",
    numbers(12).map((value) => ({ key: value, value })),
  );
  w.cluster.deleteTopic("t");
  w.cluster.createTopic("t", 3);
  const results = await w.producer.sendMany(
    "t",
    numbers(12).map((value) => ({ key: value, value })),
  );
  expect(results.length).toBe(12);
  expect(stored(w.cluster).flat().toSorted()).toEqual(numbers(12).toSorted());
});

test("in-flight records move to the new topic in order and exactly once", async () => {
  await using w = await setUp(1, { batchBytes: 300, requestBytes: 600 });
  w.cluster.onProduce = () => "swallow";
  const sent = numbers(50).map((value) =>
    w.producer.send("t", { value: value.padStart(50, "0"), partition: 0 }),
  );
  await expect.poll(() => w.cluster.broker(0).requestCount).toBeGreaterThan(0);
  w.cluster.onProduce = () => "append";
  w.cluster.createTopic("t", 1);
  await w.producer.ready("t");
  await Promise.all(sent);
  expect(stored(w.cluster)[0]?.map(Number)).toEqual(numbers(50).map(Number));
  expect(w.producer.bufferedBytes).toBe(0);
});

test.each([
  [2, 5, "none"],
  [5, 2, "none"],
  [4, 1, "zstd"],
] as const)("from %i to %i partitions: records are partitioned again", async (from, to, codec) => {
  await using w = await setUp(from, { batchBytes: 100_000, compression: codec });
  w.cluster.onProduce = () => "ignore";
  const records = numbers(3_000).map((value) => ({
    key: `key ${Number(value) % 20}`,
    value: value.padStart(100, "0"),
    headers: { h: value },
  }));
  const sent = records.map((record) => w.producer.send("t", record));
  await expect.poll(() => w.cluster.broker(0).requestCount).toBeGreaterThan(0);
  w.cluster.onProduce = () => "append";
  w.cluster.createTopic("t", to);
  const results = await Promise.all(sent);
  expect(w.producer.bufferedBytes).toBe(0);
  const logs = stored(w.cluster);
  expect(
    logs
      .flat()
      .map(Number)
      .toSorted((a, b) => a - b),
  ).toEqual(numbers(3_000).map(Number));
  for (const log of logs) {
    const byKey = Map.groupBy(log, (value) => Number(value) % 20);
    for (const values of byKey.values()) expect(values).toEqual(values.toSorted());
  }
  const fresh = await w.producer.sendMany("t", records.slice(0, 20));
  expect(results.slice(0, 20).map(({ partition }) => partition)).toEqual(
    fresh.map(({ partition }) => partition),
  );
  for (const [index, { partition, offset }] of results.entries()) {
    expect(Number(logs[partition]?.[offset])).toBe(index);
  }
});

test("a record for a partition that the new topic does not have fails alone", async () => {
  await using w = await setUp(3);
  w.cluster.onProduce = () => "ignore";
  const sent = [0, 1, 2].map((partition) => w.producer.send("t", { value: "x", partition }));
  await expect.poll(() => w.cluster.broker(0).requestCount).toBeGreaterThan(0);
  w.cluster.onProduce = () => "append";
  w.cluster.createTopic("t", 1);
  const outcomes = await Promise.allSettled(sent);
  expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "rejected"]);
  expect(outcomes[2]).toMatchObject({
    reason: { code: "UNKNOWN_TOPIC_OR_PARTITION", partition: 2 },
  });
  expect(w.producer.bufferedBytes).toBe(0);
});

// The old topic's epochs are higher than the new one's. Trusting the hint would permanently direct
// the client to a broker that is not the leader.
test("ignores a late leader hint about the old topic", async () => {
  await using w = await setUp(1);
  const admin = w.client.admin();
  const received = Promise.withResolvers<void>();
  const response = Promise.withResolvers<void>();
  w.cluster.moveLeader("t", 0, 1);
  w.cluster.onDeletion = async () => {
    received.resolve();
    await response.promise;
    return "NOT_LEADER_OR_FOLLOWER" as const;
  };
  const late = admin.deleteRecords([{ topic: "t", partition: 0, beforeOffset: 0 }]);
  await received.promise;
  w.cluster.createTopic("t", 1);
  await admin.createTopics([{ name: "other", partitions: 1 }]); // Triggers a full refresh.
  response.resolve();
  await expect(late).rejects.toMatchObject({ code: "UNKNOWN_TOPIC_ID" });
  await w.producer.send("t", { value: "new" });
  expect(stored(w.cluster)).toEqual([["new"]]);
});
