import { type Failure, isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import { producerGraceMs, takeOverGraceMs } from "../src/limits.ts";
import { call, type TestProducer, TransactionCluster } from "./transaction-cluster.ts";

async function start() {
  const cluster = await TransactionCluster.create();
  return { cluster, producer: await cluster.producer(2, { hasSession: true }) };
}

async function connect(cluster: TransactionCluster, { identity }: TestProducer) {
  const endings: string[] = [];
  const events = { onEnded: ({ error }: Failure) => void endings.push(error) };
  const session = await cluster.retry((each) => each.openSession(identity, events, call));
  if (isFailure(session)) throw new Error(session.error);
  return { session, endings };
}

test("a transaction is aborted soon after its producer's stream has closed", async () => {
  const { cluster, producer } = await start();
  const { session } = await connect(cluster, producer);
  await producer.send(cluster.a, "first");
  await producer.end("commit");
  await producer.send(cluster.a, "second");
  await cluster.time.advance(3 * producerGraceMs);
  session.close();
  await cluster.time.advance(producerGraceMs - 10);
  expect(await cluster.transactionState()).toBe("Ongoing");
  await cluster.time.advance(20);
  expect(await cluster.contentOf(cluster.a)).toEqual(["first", "<commit>", "second", "<abort>"]);
  expect(await producer.end("commit")).toBe("PRODUCER_FENCED");
});

test("a producer that reconnects in time keeps its transaction", async () => {
  const { cluster, producer } = await start();
  const first = await connect(cluster, producer);
  await producer.send(cluster.a, "x");
  first.session.close();
  await cluster.time.advance(producerGraceMs / 2);
  const second = await connect(cluster, producer);
  await connect(cluster, producer);
  expect(second.endings).toEqual(["NETWORK_EXCEPTION"]);
  second.session.close();
  await cluster.time.advance(2 * producerGraceMs);
  expect(await producer.end("commit")).toBeNull();
});

test("a late write of a dead producer opens a transaction only briefly", async () => {
  const { cluster, producer } = await start();
  (await connect(cluster, producer)).session.close();
  await producer.send(cluster.a, "late");
  await cluster.time.advance(producerGraceMs + 10);
  expect(await cluster.contentOf(cluster.a)).toEqual(["late", "<abort>"]);
});

test("a new coordinator aborts at once only after it has seen a connection close", async () => {
  const { cluster, producer } = await start();
  await connect(cluster, producer);
  await producer.send(cluster.a, "x");
  cluster.killAndFence(1);
  await cluster.time.advance(8_000);
  expect(await cluster.transactionState()).toBe("Ongoing");
  (await connect(cluster, producer)).session.close();
  await cluster.time.advance(producerGraceMs + 100);
  expect(await cluster.contentOf(cluster.a)).toEqual(["x", "<abort>"]);
});

/** Kills the coordinator of an open transaction, whose own timeout does not matter. */
async function inherit({ hasSession = true, sessionTimeoutMs = 0 } = {}) {
  const cluster = await TransactionCluster.create();
  if (sessionTimeoutMs > 0) {
    const resource = { type: "cluster", name: "" } as const;
    const change = {
      resource,
      key: "group.consumer.session.timeout.ms",
      value: `${sessionTimeoutMs}`,
    };
    cluster.controller.run({ kind: "alterConfigs", changes: [change], validateOnly: false });
  }
  const producer = await cluster.producer(2, { hasSession, transactionTimeoutMs: 300_000 });
  if (hasSession) await connect(cluster, producer);
  await producer.send(cluster.a, "x");
  cluster.killAndFence(1);
  return { cluster, producer };
}

test.each([
  { sessionTimeoutMs: 0, graceMs: takeOverGraceMs },
  { sessionTimeoutMs: 10_000, graceMs: takeOverGraceMs },
  { sessionTimeoutMs: 50_000, graceMs: 50_000 },
])("an inherited producer that stays away is aborted: %j", async ({ graceMs, ...options }) => {
  const { cluster } = await inherit(options);
  await cluster.time.advance(graceMs - 1_000);
  expect(await cluster.transactionState()).toBe("Ongoing");
  await cluster.time.advance(2_000);
  expect(await cluster.contentOf(cluster.a)).toEqual(["x", "<abort>"]);
});

test("an inherited producer that is slow to reconnect keeps its transaction", async () => {
  const { cluster, producer } = await inherit();
  await cluster.time.advance(takeOverGraceMs - 1_000);
  await connect(cluster, producer);
  await cluster.time.advance(takeOverGraceMs);
  expect(await producer.end("commit")).toBeNull();
});

test("an inherited producer of Kafka's clients has its whole transaction timeout", async () => {
  const { cluster, producer } = await inherit({ hasSession: false });
  await cluster.time.advance(2 * takeOverGraceMs);
  expect(await producer.end("commit")).toBeNull();
});

test("a stream ends when its broker stops coordinating", async () => {
  const { cluster, producer } = await start();
  const { endings } = await connect(cluster, producer);
  await cluster.shutdown(1);
  expect(endings).toEqual(["NOT_COORDINATOR"]);
});

test("a fenced producer's stream does not keep its successor's transaction open", async () => {
  const { cluster, producer: zombie } = await start();
  const { endings } = await connect(cluster, zombie);
  const successor = await cluster.producer(2, { hasSession: true });
  expect(endings).toEqual(["PRODUCER_FENCED"]);
  await expect(connect(cluster, zombie)).rejects.toThrow("PRODUCER_FENCED");
  await successor.send(cluster.a, "x");
  await cluster.time.advance(producerGraceMs + 10);
  expect(await cluster.contentOf(cluster.a)).toEqual(["x", "<abort>"]);
});

test("closing a fenced producer's stream does not abort its successor", async () => {
  const { cluster, producer: zombie } = await start();
  const { session } = await connect(cluster, zombie);
  const successor = await cluster.producer(2, { hasSession: true });
  await connect(cluster, successor);
  await successor.send(cluster.a, "x");
  session.close();
  await cluster.time.advance(2 * producerGraceMs);
  expect(await successor.end("commit")).toBeNull();
});
