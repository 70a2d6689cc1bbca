// The tests share one shop. Its cluster needs TLS and logins, and its user has only a prefix rule.

import assert from "node:assert/strict";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { InMemorySpanExporter } from "@opentelemetry/sdk-trace-node";
import { Client, NonRetriableError, type Topic } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import type { Providers } from "../src/providers.ts";
import { startShop } from "../src/shop.ts";
import { failedOrders, revenue } from "../src/topics.ts";
import { startTracing } from "../src/tracing.ts";
import { placeOrder } from "./customer.ts";

const tea = { email: "ada@example.com", item: "tea", cents: 100 };
const mailed = new Map<string, string>();
const providers: Providers = {
  async charge({ item }) {
    if (item === "piano") throw new NonRetriableError("The card was declined");
  },
  sendMail: async ({ subject }, id) => void mailed.set(id, subject),
};
const spans = new InMemorySpanExporter();
const tracing = startTracing(spans);

const cluster = await startCluster({ brokers: 3, secure: true });
const prefixRule = { resourceName: "shop.", patternType: "prefixed", operation: "all" } as const;
const types = ["topic", "group", "transactionalId"] as const;
const acls = types.map((resourceType) => ({ resourceType, ...prefixRule }));
const { clientOptions } = await cluster.security.createUser("shop", { acls });
const client = new Client(clientOptions);
const state = await mkdtempDisposable(join(tmpdir(), "shop-"));
const options = { cluster: clientOptions, providers, stateDir: state.path };
let shop = await startShop({ ...options, windowMs: 1_000, digestCron: "* * * * * *" });

after(async () => {
  await Promise.all([shop.close(), shop.stopped, client.close()]);
  await Promise.all([cluster.close(), state.remove()]);
});

void test("every order is billed, mailed and counted, although a broker is killed", async () => {
  await until(() => responds("/ready"));
  const place = () => Promise.all(Array.from({ length: 25 }, () => placeOrder(shop.url, tea)));
  const before = await place();
  const [during] = await Promise.all([place(), cluster.node(1).kill()]);
  await until(() => [...before, ...during].every((id) => mailed.has(`receipt-${id}`)));
  await until(async () => (await centsOfTea(1_000)) === 5_000);
});

void test("an invalid order is refused, and a declined one becomes a dead letter", async () => {
  await assert.rejects(placeOrder(shop.url, { ...tea, cents: -1 }), /400/);
  const id = await placeOrder(shop.url, { ...tea, item: "piano" });
  await until(async () => (await read(failedOrders)).length > 0);
  const [letter] = await read(failedOrders);
  assert.deepEqual([letter?.key, letter?.value?.item], [id, "piano"]);
});

void test("the digest repeats, with a new id each time", async () => {
  await until(() => [...mailed.values()].filter((subject) => /digest/.test(subject)).length > 1);
});

void test("one trace leads from the checkout to the receipt", async () => {
  await tracing.forceFlush();
  const all = spans.getFinishedSpans();
  const traceId = all.find(({ name }) => name === "checkout")?.spanContext().traceId;
  const names = all.flatMap((span) => (span.spanContext().traceId === traceId ? span.name : []));
  assert.ok(names.includes("process shop.mails"), `The trace has only ${names.join(", ")}`);
});

void test("in an outage the shop is alive but not ready, and then it recovers", async () => {
  await Promise.all([cluster.node(2).kill(), cluster.node(3).kill()]);
  await until(async () => !(await responds("/ready")));
  assert.ok(await responds("/live"));
  await cluster.start();
  await until(() => responds("/ready"));
  const id = await placeOrder(shop.url, { ...tea, item: "cake" });
  await until(() => mailed.has(`receipt-${id}`));
});

void test("a new deployment changes the window's size, and keeps the output topic", async () => {
  await Promise.all([shop.close(), shop.stopped]);
  shop = await startShop({ ...options, windowMs: 5_000 });
  await placeOrder(shop.url, tea);
  // The new store also counts the earlier orders.
  await until(async () => (await centsOfTea(5_000)) === 5_100);
});

void test("an idle minute writes next to nothing", async () => {
  const admin = client.admin();
  const names = (await admin.listTopics()).map(({ name }) => name);
  const entries = async () =>
    (await admin.listOffsets(names, "latest")).reduce((sum, { offset }) => sum + (offset ?? 0), 0);
  const before = await entries();
  await setTimeout(60_000);
  const written = (await entries()) - before;
  assert.ok(written < 120, `The shop's topics grew by ${written} records and markers`);
});

async function responds(path: string): Promise<boolean> {
  return (await fetch(shop.url + path)).ok;
}

async function read<T extends Topic>(topic: T) {
  const records = [];
  const consumer = client.consumer({ stopAtEnd: true });
  for await (const record of consumer.subscribe(topic)) records.push(record);
  return records;
}

/** Adds up the closed windows of one size. */
async function centsOfTea(windowMs: number): Promise<number> {
  let sum = 0;
  for (const { key, value } of await read(revenue)) {
    if (key === "tea" && value && value.endMs - value.startMs === windowMs) sum += value.cents;
  }
  return sum;
}

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = AbortSignal.timeout(90_000);
  while (!(await condition())) {
    assert.ok(!deadline.aborted, `This did not become true: ${String(condition)}`);
    await setTimeout(250);
  }
}
