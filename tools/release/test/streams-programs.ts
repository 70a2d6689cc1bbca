// A user's project with @sordini/streams, in three files that the tests compile and run.

export const topology = `
import { json, string } from "@sordini/client";
import { topology, tumbling } from "@sordini/streams";
import { z } from "zod";

const Order = z.object({ cents: z.number(), atMs: z.number() });
const Customer = z.object({ country: z.string() });
const Total = z.object({ startMs: z.number(), cents: z.number() });

export const lines = { name: "lines", value: string } as const;
export const orders = { name: "orders", key: string, value: json(Order) } as const;
export const customers = { name: "customers", key: string, value: json(Customer) } as const;
export const totals = { name: "totals", key: string, value: json(Total) } as const;

export const shop = topology("shop", ({ stream, table }) => {
  const words = stream(lines)
    .flatMap((line) => line.toLowerCase().match(/\\w+/g) ?? [])
    .keyBy("by-word", (word) => word)
    .count("words");
  const revenue = stream(orders, { time: (order) => order.atMs })
    .join(table(customers), ({ cents }, { country }) => ({ cents, country }))
    .keyBy("by-country", (sale) => sale.country)
    .window(tumbling({ sizeMs: 60_000, graceMs: 10_000 }))
    .aggregate("revenue", () => 0, (sum, sale) => sum + sale.cents);
  revenue.closed().map((cents, _country, { startMs }) => ({ startMs, cents })).to(totals);
  return { words, revenue };
});
`;

export const driver = `
import { testDriver } from "@sordini/streams";
import { customers, orders, shop, totals } from "./shop.mjs";

const test = testDriver(shop, { partitions: 3 });
await test.send(customers, { key: "k", value: { country: "CZ" } });
await test.send(orders, { key: "k", value: { cents: 5, atMs: 1_000 } });
await test.crash();
await test.send(orders, { key: "k", value: { cents: 7, atMs: 70_000 } });
for (const { key, value } of test.read(totals)) console.log(key, value?.startMs, value?.cents);
`;

export const driverOutput = "CZ 0 5\n";

/** Loads every lazy chunk: the runtime with LevelDB, a view, and the CLI's reset command. */
export const app = `
import { execSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { customers, lines, orders, shop, totals } from "./shop.mjs";

await using cluster = await startCluster({ brokers: 1 });
await using client = new Client({ bootstrap: cluster.bootstrap });
const topics = [lines, orders, customers, totals];
const config = { "retention.ms": "-1" }; // The events are from 1970.
await client.admin().createTopics(topics.map(({ name }) => ({ name, partitions: 2, config })));
const producer = client.producer();
await producer.send(lines, { value: "Kafka, kafka" });
await producer.send(customers, { key: "k", value: { country: "CZ" }, timestampMs: 0 });
await producer.send(orders, { key: "k", value: { cents: 5, atMs: 1_000 } });
await producer.send(orders, { key: "k", value: { cents: 7, atMs: 70_000 } });
{
  await using app = await shop.start(client, { stateDir: "state" });
  for await (const { key, value } of client.consumer({ from: "earliest" }).subscribe(totals)) {
    console.log(key, value?.startMs, value?.cents);
    break;
  }
  while ((await app.tables.words.get("kafka")) !== 2) await sleep(20);
}
{
  await using words = await shop.view(client, "words");
  const count: number | undefined = await words.get("kafka");
  console.log(count);
}
execSync("npx sordini -b " + cluster.bootstrap + " streams reset shop --yes", { stdio: "pipe" });
const left = await client.admin().listTopics();
console.log(left.some(({ name }) => name.startsWith("shop-")));
`;

export const appOutput = "CZ 0 5\n2\nfalse\n";

/** Starts the sample, and prints a row of its app's table once that has been committed. */
export const sample = `
import { spawn, spawnSync } from "node:child_process";
import { createInterface } from "node:readline";
import { freePorts } from "@sordini/testing";

const cli = "node_modules/sordini/lib/sordini.js";
const options = ["--sample", "--brokers", "1", "--port", String(await freePorts(1))];
const dev = spawn("node", [cli, "dev", ...options], { timeout: 90_000 });
let bootstrap;
for await (const line of createInterface(dev.stdout)) {
  bootstrap = /^bootstrap +([^ ]+)/.exec(line)?.[1];
  if (bootstrap) break;
}
const get = [cli, "-b", bootstrap, "streams", "get", "flight-stats", "airports", "SFO"];
let found;
do found = spawnSync("node", get, { encoding: "utf8" });
while (found.status !== 0 && process.uptime() < 60);
dev.kill("SIGINT");
console.log(found.stdout, found.stderr, (await dev.stderr.toArray()).join(""));
`;
