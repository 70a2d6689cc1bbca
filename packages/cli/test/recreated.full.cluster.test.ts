import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
});

afterAll(() => cluster?.close());

test.each([
  [12, 12],
  [12, 3],
  [3, 12],
])("clients survive a topic of %i partitions being recreated with %i", async (from, to) => {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using other = new Client({ bootstrap: cluster.bootstrap });
  const name = `again-${from}-${to}`;
  const admin = other.admin();
  await admin.createTopics([{ name, partitions: from, replicationFactor: 3 }]);
  const producer = client.producer();
  const records = Array.from({ length: 12 }, (_, i) => ({ key: `${i}`, value: `old ${i}` }));
  await producer.sendMany(name, records);
  const seen: string[] = [];
  const consumer = client.consumer({ from: "earliest" });
  const reading = (async () => {
    for await (const { value } of consumer.subscribe([name])) {
      seen.push(new TextDecoder().decode(value ?? undefined));
    }
  })();
  await expect.poll(() => seen.length, { timeout: 10_000 }).toBe(12);
  await admin.deleteTopics([name]);
  const early = producer.sendMany(
    name,
    records.map(({ key }) => ({ key, value: `early ${key}` })),
  );
  await admin.createTopics([{ name, partitions: to, replicationFactor: 3 }]);
  const late = producer.sendMany(
    name,
    records.map(({ key }) => ({ key, value: `late ${key}` })),
  );
  expect((await Promise.all([early, late])).flat().length).toBe(24);
  await expect.poll(() => new Set(seen).size, { timeout: 15_000 }).toBe(36);
  expect(seen.length).toBe(36); // nothing was skipped, nothing read twice
  await consumer.close();
  await reading;
});
