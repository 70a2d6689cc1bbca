import { Client, json, string } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { startCluster, startRegistry, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { type HydrationProgress, resetApp, topology, tumbling } from "../../src/index.ts";
import {
  collect,
  createTopics,
  readAtLeast,
  runningTasks,
  stateDirectory,
  tenWords,
  until,
} from "./support.ts";
import { minuteCount } from "./minute-count.ts";
import { wordCount } from "./word-count.ts";

let cluster: TestCluster;
let registryServer: Awaited<ReturnType<typeof startRegistry>>;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  registryServer = await startRegistry();
  client = new Client({ bootstrap: cluster.bootstrap, ...registryServer.clientOptions });
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await registryServer?.close();
  await cluster?.close();
});

test("counts words, and sums joined orders in windows", async () => {
  const lines = { name: "lines", value: string } as const;
  const Order = json<{ cents: number; atMs: number }>();
  const orders = { name: "orders", key: string, value: Order } as const;
  const customers = { name: "customers", key: string, value: json<{ country: string }>() } as const;
  const Total = json<{ startMs: number; cents: number }>();
  const totals = { name: "totals", key: string, value: Total } as const;
  const shop = topology("shop", ({ stream, table }) => {
    const words = stream(lines)
      .flatMap((line) => line.toLowerCase().match(/\w+/g) ?? [])
      .keyBy("by-word", (word) => word)
      .count("words");
    const revenue = stream(orders, { time: (order) => order.atMs })
      .join(table(customers), ({ cents }, { country }) => ({ cents, country }))
      .keyBy("by-country", (sale) => sale.country)
      .window(tumbling({ sizeMs: 60_000, graceMs: 10_000 }))
      .aggregate(
        "revenue",
        () => 0,
        (sum, sale) => sum + sale.cents,
      );
    revenue
      .closed()
      .map((cents, _country, { startMs }) => ({ startMs, cents }))
      .to(totals);
    return { words, revenue };
  });
  await createTopics(client, 1, [lines, orders, customers, totals]);
  await using producer = client.producer();
  await producer.send(lines, { value: "Kafka reads Kafka" });
  await producer.send(orders, { key: "k", value: { cents: 5, atMs: 1_000 } });
  await producer.send(customers, { key: "k", value: { country: "CZ" } });

  await using app = await shop.start(client, { idlePartitionMs: 50, stateDir: stateDirectory() });
  await until(async () => (await app.tables.words.get("kafka")) === 2);
  // The table has no new record, so this join proceeds only because the table is at its end.
  await producer.send(orders, { key: "k", value: { cents: 7, atMs: 70_000 } });
  const closed = await readAtLeast(client, totals, 1);
  expect(closed).toMatchObject([{ key: "CZ", value: { startMs: 0, cents: 5 } }]);
  await until(() => app.counts.processed === 9);
  const open = await collect(app.tables.revenue.windows("CZ"));
  expect(open).toEqual([{ key: "CZ", startMs: 60_000, endMs: 120_000, value: 7 }]);
  await app.close();
  await expect(app.stopped).resolves.toBeUndefined();
  expect(app.tasks).toEqual([]);
});

test("shares tasks with a second instance, and a restart reads only the tail", async () => {
  const { app, words, counts } = wordCount("scaled");
  await createTopics(client, 2, [words, counts]);
  await using producer = client.producer();
  const stateDir = stateDirectory();
  await using first = await app.start(client, { stateDir });
  await producer.sendMany(words, tenWords(100));
  await until(() => first.counts.processed === 200);

  await using second = await app.start(client, { stateDir: stateDirectory() });
  await until(() => runningTasks(first) === 2 && runningTasks(second) === 2);
  for (const { tables } of [first, second]) {
    const entries = await collect(tables.counts.entries());
    expect(entries.map(({ value }) => value)).toEqual(Array(10).fill(10));
  }

  await first.close();
  await producer.send(words, { value: "w0" });
  await until(async () => (await second.tables.counts.get("w0")) === 11);
  await second.close();
  const hydrations: HydrationProgress[] = [];
  await using again = await app.start(client, { stateDir, onHydration: (p) => hydrations.push(p) });
  await until(() => runningTasks(again) === 4);
  expect(await again.tables.counts.get("w0")).toBe(11);
  const done = hydrations.filter(({ isDone }) => isDone);
  expect(done.reduce((sum, { hydratedRecords }) => sum + hydratedRecords, 0)).toBe(1);
  expect(await readAtLeast(client, counts, 101)).toHaveLength(101);
});

test("reads and writes registered schemas, and sends failed records to dead letters", async () => {
  const fields = [{ name: "size", type: "int" }];
  const value = avro<{ size: number }>({ type: "record", name: "Box", fields });
  const boxes = { name: "boxes", value } as const;
  const doubled = { name: "doubled", value } as const;
  const failed = { name: "failed", value: string } as const;
  await createTopics(client, 1, [boxes, doubled, failed]);
  await using producer = client.producer();
  await producer.send(boxes, { value: { size: 1 } });
  await producer.send("boxes", { value: "not Avro" });
  await producer.sendMany(boxes, [{ value: { size: -1 } }, { value: { size: 2 } }]);
  const doubler = topology("doubler", ({ stream }) => {
    stream(boxes)
      .map(({ size }) => {
        if (size < 0) throw new RangeError("The size is negative");
        return { size: 2 * size };
      })
      .to(doubled);
  });

  await using app = await doubler.start(client, { stateDir: stateDirectory(), deadLetter: failed });
  const results = await readAtLeast(client, doubled, 2);
  expect(results.map((record) => record.value?.size)).toEqual([2, 4]);
  const letters = await readAtLeast(client, failed, 2);
  const header = (name: string) =>
    letters.map(({ headers }) => headers.get(`sordini.dead-letter.${name}`));
  expect(letters[0]?.value).toBe("not Avro");
  expect(header("offset")).toEqual(["1", "2"]);
  expect(header("error")).toEqual(["SerializationError", "RangeError"]);
  await until(() => app.counts.deadLettered === 2);
});

test("creates a topic for the first late record, and a reset deletes it", async () => {
  const { app, sales, late, saleAt } = minuteCount("tardy");
  const admin = client.admin();
  const hasTopic = async () => (await admin.listTopics()).some(({ name }) => name === late.name);
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn() };
  await createTopics(client, 1, [sales]);
  await using producer = client.producer();
  await using running = await app.start(client, { stateDir: stateDirectory(), logger });
  await producer.send(sales, saleAt(5, "punctual"));
  await until(() => running.counts.processed === 1);
  expect(await hasTopic()).toBe(false);

  await producer.send(sales, saleAt(1, "delayed"));
  await until(() => running.counts.late === 1);
  expect(await readAtLeast(client, late, 1)).toMatchObject([{ key: "oslo", value: "delayed" }]);
  expect(JSON.stringify(logger.warn.mock.calls)).toContain(late.name);
  const [described] = await admin.describeConfigs([{ type: "topic", name: late.name }]);
  const retention = described?.entries.find(({ key }) => key === "retention.ms");
  expect(retention?.value).toBe(String(30 * 86_400_000));
  await running.close();
  expect((await resetApp(client, "tardy")).topics).toContain(late.name);
  await until(async () => !(await hasTopic()));
});
