// Each transaction writes to an ordinary, a tiered and a compacted topic. A consumer group and a
// Streams app read the ordinary one.

import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { type Admin, Client } from "@sordini/client";
import { topology, tumbling } from "@sordini/streams";
import { untilWithRetries } from "@sordini/toolkit/until";
import { commit } from "../../restore/load.ts";
import type { Activity } from "../run-log.ts";
import { type NumberedTopic, payments, receipts, recent, totals, windows } from "../topics.ts";
import { recentCount } from "./compaction.ts";
import { type Context, resultMsMax } from "./context.ts";
import { Sequences } from "./sequences.ts";
import { readFromBucket } from "./tiering.ts";

const shops = Array.from({ length: 8 }, (_, index) => `shop-${index}`);
const windowSize = 20;
const appOptions = { commitIntervalMs: 3_000, idlePartitionMs: 60_000 };

const sales = topology("sales", ({ stream }) => {
  const byShop = stream(payments, { time: ({ number }) => number });
  byShop
    .window(tumbling({ sizeMs: windowSize, graceMs: 0 }))
    .aggregate(
      "windows",
      (): number[] => [],
      (numbers, { number }) => [...numbers, number],
    )
    .closed()
    .map((numbers, _shop, { startMs }) => ({
      number: startMs / windowSize,
      content: numbers.join(),
    }))
    .to(windows);
  byShop
    .keyBy("by-owner", (_payment, shop) => `owner-of-${shop}`)
    .aggregate(
      "totals",
      () => ({ count: 0, sum: 0 }),
      ({ count, sum }, { number }) => ({ count: count + 1, sum: sum + number }),
    )
    .changes()
    .map((total) => ({ number: (total?.count ?? 0) - 1, content: String(total?.sum) }))
    .to(totals);
});

const totalOf = (number: number) => String((number * (number + 1)) / 2);
const windowOf = (number: number) =>
  Array.from({ length: windowSize }, (_, index) => number * windowSize + index).join();

export async function runPayments(context: Context): Promise<void> {
  const { client, log, directory, committed } = context;
  await using app = await sales.start(client, {
    ...appOptions,
    stateDir: join(directory, "state"),
  });
  void log.attempt("The Streams app", () => app.stopped);
  await shortenRetention(client.admin());
  const follow = (topic: NumberedTopic, activity: Activity, contentOf?: typeof totalOf) => {
    const sequences = new Sequences(log, contentOf);
    const group = `${topic.name}-checker`;
    const consumer = client.consumer({ group, from: "earliest", isolation: "read_committed" });
    void log.attempt(`The group ${group}`, () =>
      consumer.run(topic, (record) => {
        sequences.check(record);
        log.count(activity);
      }),
    );
    return (countPerShop: number) =>
      untilWithRetries(
        { what: `${topic.name} has ${countPerShop} records of each shop`, maxMs: resultMsMax },
        async () => sequences.count === countPerShop * shops.length,
      );
  };
  const untilPayments = follow(payments, "records read by a group");
  const untilTotals = follow(totals, "Streams totals", totalOf);
  const untilWindows = follow(windows, "Streams windows", windowOf);
  await Promise.all([
    readFromBucket(context, { topic: receipts, written: transact(context) }),
    log.every(150_000, "A temporary Streams instance", () => joinApp(context)),
  ]);
  await untilPayments(committed.count);
  await untilTotals(committed.count);
  await untilWindows(Math.floor((committed.count - 1) / windowSize));
}

/**
 * The app's topics would keep their tombstones and transaction markers for a day. Streams allows no
 * less than an hour, so the cleaner must also run while these are most of a log.
 */
async function shortenRetention(admin: Admin): Promise<void> {
  const config = { "delete.retention.ms": "3600000", "min.cleanable.dirty.ratio": "0.01" };
  const own = (await admin.listTopics()).filter(({ name }) => name.startsWith("sales-"));
  for (const [key, value] of Object.entries(config)) {
    await admin.alterConfigs(
      own.map(({ name }) => ({ resource: { type: "topic", name }, key, value })),
    );
  }
}

/** Resolves to the number of commits. The number of an aborted transaction is used again. */
async function transact({ client, log, committed }: Context): Promise<number> {
  await using producer = client.producer({ transactionalId: "payments" });
  await log.every(3_000, "A transaction", async (round) => {
    const tx = await producer.transaction();
    const number = committed.count;
    const aborts = round % 5 === 4;
    const value = aborts ? { number, content: "aborted" } : { number };
    const sends = await Promise.allSettled([
      ...shops.map((key) => tx.send(payments, { key, value })),
      tx.send(receipts, { key: "receipt", value }),
      tx.send(recent, { key: String(number), value }),
      tx.send(recent, { key: String(number - recentCount), value: null }),
    ]);
    const isCommitted = aborts ? await tx.abort().then(() => false) : await commit(tx);
    if (isCommitted) committed.count += 1;
    for (const send of sends) if (send.status === "rejected") throw send.reason;
    assert(isCommitted || aborts, "The cluster has aborted the transaction");
    log.count(isCommitted ? "committed transactions" : "aborted transactions");
  });
  return committed.count;
}

/** Runs a second instance for a while, which must load its state from the changelogs. */
async function joinApp({ access, directory, log }: Context): Promise<void> {
  const stateDir = join(directory, "temporary-state");
  rmSync(stateDir, { recursive: true, force: true });
  await using client = new Client(access.admin);
  await using app = await sales.start(client, { ...appOptions, stateDir });
  await Promise.race([app.stopped, log.pause(30_000)]);
  log.count("temporary Streams instances");
}
