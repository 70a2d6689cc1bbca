import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Sordini } from "./support/binary.ts";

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

test("produce reports too few in-sync replicas within seconds, then times out", async () => {
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const config = { "min.insync.replicas": "3" };
  await client
    .admin()
    .createTopics([{ name: "strict", partitions: 1, replicationFactor: 3, config }]);
  await cluster.node(2).kill();
  try {
    await expect
      .poll(
        async () => (await client.admin().describeTopics(["strict"]))[0]?.partitions[0]?.isr.length,
        {
          timeout: 20_000,
        },
      )
      .toBe(2);
    await using produce = new Sordini(["produce", "strict", "--timeout", "4s"], {
      bootstrap: cluster.bootstrap,
      stdin: "hello\n",
    });
    await expect
      .poll(() => produce.stderr, { timeout: 10_000 })
      .toMatch(/^sordini: waiting for strict-0 for \d\.\d s: Only 2 replicas are in sync/);
    const { exitCode, stderr } = await produce.finished;
    expect(exitCode).toBe(1);
    expect(stderr).toContain("Not acknowledged within 4000 ms");

    // Docker and systemd send only one signal.
    await using stopped = new Sordini(["produce", "strict"], {
      bootstrap: cluster.bootstrap,
      stdin: "hello\n",
    });
    await expect.poll(() => stopped.stderr, { timeout: 10_000 }).toContain("waiting for strict-0");
    stopped.process.kill("SIGTERM");
    expect((await stopped.finished).stderr).toContain("\nsordini: 1 record not acknowledged");
  } finally {
    await cluster.node(2).start();
  }
});
