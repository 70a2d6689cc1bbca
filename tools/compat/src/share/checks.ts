import { setTimeout as sleep } from "node:timers/promises";
import { until } from "@sordini/toolkit/until";
import { codecs } from "../adapter.ts";
import { assertEqual, type CheckContext, readAll } from "../checks/context.ts";
import type { Delivery, Outcome, ShareConsumer } from "./consumer.ts";

/** `topic` is also the id of the share group. */
export interface ShareContext
  extends Pick<CheckContext, "cluster" | "sordini" | "admin" | "topic"> {
  readonly consumer: ShareConsumer;
}

/** The checks of share consumers, by their names in docs/compatibility.md. */
export const shareChecks: Readonly<Record<string, (context: ShareContext) => Promise<void>>> = {
  "Implicit acknowledgement": implicit,
  "Accept, release and reject": explicit,
  "Records return when a consumer closes": closing,
  "`record_limit` mode on large compressed batches": recordLimit,
  "Redelivery from a large compressed batch": redelivery,
  "Lock renewal": renewal,
  "`read_committed`": readCommitted,
  "Dead letters": deadLetters,
  "Consume across a leader failover": failover,
};

async function implicit(context: ShareContext): Promise<void> {
  const { consumer, topic } = context;
  await createQueue(context, {}, 3);
  const values = numbered(300);
  await send(context, values);
  await consumer.join(topic, { mode: "implicit" });
  const polls: Delivery[][] = [];
  await until(
    () => "all records were accepted",
    async () => {
      polls.push(await consumer.poll());
      return polls.flat().length >= values.length && (await isFinished(context));
    },
  );
  assertDeliveries(polls, firstDeliveries(values));
}

async function explicit(context: ShareContext): Promise<void> {
  const { consumer, topic } = context;
  await createQueue(context);
  await send(context, ["accept", "release", "reject"]);
  await consumer.join(topic);
  const polls = await consumer.consume(4, ({ value, deliveryCount }) =>
    deliveryCount === 1 ? (value as Outcome) : "accept",
  );
  assertDeliveries(polls, ["1 accept", "1 release", "1 reject", "2 release"]);
  await untilFinished(context);
}

async function closing(context: ShareContext): Promise<void> {
  const { consumer, topic } = context;
  await createQueue(context, { "share.record.lock.duration.ms": "60000" });
  await send(context, ["held"]);
  await consumer.join(topic);
  await consumer.next();
  const startMs = performance.now();
  await consumer.join(topic);
  assertDeliveries(await consumer.consume(1), ["2 held"]);
  if (performance.now() - startMs > 50_000) throw new Error("The record waited for its lock");
}

async function recordLimit(context: ShareContext): Promise<void> {
  const { consumer, sordini, topic } = context;
  const count = 70;
  await createQueue(context);
  const sent: string[] = [];
  for (const compression of codecs) {
    await using producer = sordini.producer({ compression, batchBytes: 900_000, lingerMs: 100 });
    const values = numbered(600).map((value) => `${compression} ${value}`.padEnd(1_000, "."));
    await producer.sendMany(
      topic,
      values.map((value) => ({ value })),
    );
    sent.push(...values);
  }
  await consumer.join(topic, { count });
  const polls = await consumer.consume(sent.length);
  assertEqual(Math.max(...polls.map(({ length }) => length)), count, "The largest poll");
  assertDeliveries(polls, firstDeliveries(sent));
  await untilFinished(context);
}

/** The broker sends a released record without the rest of its batch. */
async function redelivery(context: ShareContext): Promise<void> {
  const { consumer, sordini, topic } = context;
  await createQueue(context);
  await using producer = sordini.producer({ compression: "zstd", batchBytes: 900_000 });
  const values = numbered(400).map((value) => value.padEnd(1_000, "."));
  await producer.sendMany(
    topic,
    values.map((value) => ({ value })),
  );
  const released = [values[150], values[153], values[399]];
  await consumer.join(topic);
  const polls = await consumer.consume(values.length + released.length, (record) =>
    record.deliveryCount === 1 && released.includes(record.value) ? "release" : "accept",
  );
  assertDeliveries(polls, [...firstDeliveries(values), ...released.map((value) => `2 ${value}`)]);
  await untilFinished(context);
}

async function renewal(context: ShareContext): Promise<void> {
  const { consumer, topic } = context;
  const lockMs = 5_000;
  // With a single delivery, an expired lock would make the record dead.
  await createQueue(context, {
    "share.record.lock.duration.ms": String(lockMs),
    "share.delivery.count.limit": "1",
  });
  await send(context, ["slow"]);
  await consumer.join(topic);
  await consumer.next();
  for (const endMs = performance.now() + 1.5 * lockMs; performance.now() < endMs;) {
    await consumer.acknowledge(["renew"]);
    await sleep(500);
  }
  await consumer.acknowledge(["accept"]);
  await untilFinished(context);
  assertEqual((await context.admin.describeQueue(topic)).dead, 0, "The number of dead records");
}

async function readCommitted(context: ShareContext): Promise<void> {
  const { consumer, sordini, topic } = context;
  await createQueue(context, { "share.isolation.level": "read_committed" });
  await using producer = sordini.producer({ transactionalId: topic });
  for (const value of ["first", "aborted", "second"]) {
    await using transaction = await producer.transaction();
    await transaction.send(topic, { value });
    await (value === "aborted" ? transaction.abort() : transaction.commit());
  }
  await using open = await producer.transaction();
  await open.send(topic, { value: "third" });
  await consumer.join(topic);
  assertDeliveries(await consumer.consume(2), ["1 first", "1 second"]);
  assertDeliveries([await consumer.poll()], []);
  await open.commit();
  assertDeliveries(await consumer.consume(1), ["1 third"]);
}

async function deadLetters(context: ShareContext): Promise<void> {
  const { consumer, admin, sordini, topic } = context;
  const name = `dlq.${topic}`;
  const config = { "errors.deadletterqueue.group.enable": "true" };
  await admin.createTopics([{ name, partitions: 1, config }]);
  await createQueue(context, {
    "errors.deadletterqueue.topic.name": name,
    "errors.deadletterqueue.copy.record.enable": "true",
    "share.delivery.count.limit": "2",
  });
  await send(context, ["accept", "reject", "release"]);
  await consumer.join(topic);
  await consumer.consume(4, ({ value }) => value as Outcome);
  await untilFinished(context);
  const found = await readAll({ sordini, topic: name });
  assertEqual(
    found.map(({ value, headers }) => `${headers?.["__dlq.errors.delivery.count"]} ${value}`),
    ["1 reject", "2 release"],
  );
}

/** Accepted records must stay accepted, and those that were locked at the kill must return. */
async function failover(context: ShareContext): Promise<void> {
  const { consumer, admin, cluster, topic } = context;
  await createQueue(context);
  await send(context, numbered(100));
  await consumer.join(topic);
  await consumer.consume(100);
  await send(context, ["held"]);
  await consumer.next();
  const [described] = await admin.describeTopics([topic]);
  const leader = cluster.node(described?.partitions[0]?.leader ?? 1);
  await leader.kill();
  try {
    await send(context, ["later"]);
    const errors = await consumer.tryAcknowledge(["accept"]);
    assertEqual(errors.length, 1, "The number of errors for the lost lock");
    const values = (await consumer.consume(2)).flat().map(({ value }) => value);
    assertEqual(values, ["held", "later"]);
    await untilFinished(context);
  } finally {
    await leader.start();
  }
}

/** Creates a topic, and configures the share group of the same name to start at its beginning. */
export async function createQueue(
  { admin, topic: name }: Pick<ShareContext, "admin" | "topic">,
  configs: Readonly<Record<string, string>> = {},
  partitions = 1,
): Promise<void> {
  const resource = { type: "group", name } as const;
  const entries = Object.entries({ "share.auto.offset.reset": "earliest", ...configs });
  await admin.alterConfigs(entries.map(([key, value]) => ({ resource, key, value })));
  await admin.createTopics([{ name, partitions, replicationFactor: 3 }]);
}

async function send({ sordini, topic }: ShareContext, values: readonly string[]): Promise<void> {
  await using producer = sordini.producer();
  await producer.sendMany(
    topic,
    values.map((value) => ({ key: value, value })),
  );
}

async function isFinished({ admin, topic }: ShareContext): Promise<boolean> {
  return (await admin.describeQueue(topic)).unfinished === 0;
}

function untilFinished(context: ShareContext): Promise<void> {
  return until(
    () => "all records were finished",
    () => isFinished(context),
  );
}

function numbered(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `value ${i}`);
}

function firstDeliveries(values: readonly string[]): string[] {
  return values.map((value) => `1 ${value}`);
}

/** Each expected delivery has the form `COUNT VALUE`. Their order does not matter. */
function assertDeliveries(polls: readonly Delivery[][], expected: readonly string[]): void {
  const actual = polls.flat().map(({ value, deliveryCount }) => `${deliveryCount} ${value}`);
  assertEqual(actual.toSorted(), expected.toSorted(), "The list of deliveries");
}
