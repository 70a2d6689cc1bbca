import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import type { TransactionCoordinator } from "../src/transactions/coordinator.ts";
import { call, TransactionCluster } from "./transaction-cluster.ts";

const cases = [
  { version: 1, victim: 1, role: "coordinator" },
  { version: 2, victim: 1, role: "coordinator" },
  { version: 1, victim: 2, role: "leader" },
  { version: 2, victim: 2, role: "leader" },
] as const;

test.for(cases)(
  "a version $version commit is atomic, whenever its $role dies (I31)",
  async ({ version, victim }) => {
    // Each run lets one more message arrive, until the commit completes before the failure.
    for (let hops = 0, isComplete = false; !isComplete; hops++) {
      const cluster = await TransactionCluster.create();
      const producer = await cluster.producer(version);
      await producer.send(cluster.a, "x");
      await producer.send(cluster.b, "x");
      const before = committedEndOf(cluster);
      let isAcknowledged = false;
      void producer.tryEnd("commit").then((reply) => (isAcknowledged = !isFailure(reply)));
      await cluster.time.advance((hops + 0.5) * cluster.network.latencyMs);
      isComplete = committedEndOf(cluster) === before + 2;
      cluster.losePower(victim);
      cluster.controller.fence(victim);

      // A producer that has its response sends nothing more.
      expect(isAcknowledged ? null : await producer.end("commit")).toBeNull();
      await cluster.time.advance(300);
      expect(await cluster.contentOf(cluster.a)).toEqual(["x", "<commit>"]);
      expect(await cluster.contentOf(cluster.b)).toEqual(["x", "<commit>"]);
      expect(await cluster.transactionState()).toBe("CompleteCommit");
    }
  },
);

/** Returns the high watermark of the transaction log on broker 1. */
function committedEndOf(cluster: TransactionCluster): number {
  const replicas = [...cluster.broker(1).replicas];
  return replicas.find(({ ref }) => ref.topicId === cluster.stateLog.topicId)!.replica
    .highWatermark;
}

test("B54: a commit survives new leaders of both the log and the partition", async () => {
  const cluster = await TransactionCluster.create();
  const producer = await cluster.producer(1);
  await producer.send(cluster.a, "x");
  for (const id of [1, 2]) {
    cluster.killAndFence(id);
    await cluster.startBroker(id);
    await cluster.time.until(() => cluster.state(cluster.stateLog).isr.length === 3);
    await cluster.time.until(() => cluster.state(cluster.a).isr.length === 3);
  }
  expect(await producer.end("commit")).toBeNull();
  await cluster.time.advance(300);
  expect(await cluster.contentOf(cluster.a)).toEqual(["x", "<commit>"]);
});

test("no marker is sent before the decision has committed (I32)", async () => {
  const cluster = await TransactionCluster.create();
  const local = await cluster.named("local", [1]);
  const producer = await cluster.producer(2);
  await producer.send(local, "x");
  cluster.network.cut(1, 3);
  void producer.tryEnd("commit");
  await cluster.time.advance(200);
  expect(await cluster.contentOf(local)).toEqual(["x"]);
  cluster.network.heal();
  await cluster.time.advance(500);
  expect(await cluster.contentOf(local)).toEqual(["x", "<commit>"]);
});

test("B52: a completion that cannot be logged is retried", async () => {
  const cluster = await TransactionCluster.create({ minIsr: 3 });
  const alone = await cluster.named("alone", [3]);
  const producer = await cluster.producer(2);
  await producer.send(alone, "x");
  const held: (() => void)[] = [];
  cluster.network.onPeerCalls = (_to, _calls, deliver) => void held.push(deliver);
  expect(await producer.end("commit")).toBeNull();
  await cluster.time.until(() => held.length > 0);
  // The transaction log falls below its minimum ISR, while broker 3 can still store the marker.
  cluster.killAndFence(2);
  await cluster.time.advance(10);
  for (const deliver of held) deliver();
  await cluster.time.advance(100);
  expect(await cluster.contentOf(alone)).toEqual(["x", "<commit>"]);
  expect(await cluster.transactionState()).toBe("PrepareCommit");
  await cluster.startBroker(2);
  await cluster.time.advance(1_000);
  expect(await cluster.transactionState()).toBe("CompleteCommit");
});

test("a deposed coordinator verifies no write", async () => {
  const cluster = await TransactionCluster.create();
  const producer = await cluster.producer(1);
  const only = await cluster.named("only", [3]);
  const request = { ...producer.identity, partitions: [only] };
  expect(await cluster.run(cluster.transactions.addPartitions(request, call))).toBeNull();
  // Broker 1 does not learn that broker 2 has become the coordinator.
  cluster.controller.pauseMetadata(1);
  const outdated = cluster.broker(1).transactions as TransactionCoordinator;
  cluster.controller.fence(1);
  await cluster.time.advance(100);
  expect(await producer.end("abort")).toBeNull();
  await cluster.time.advance(100);
  expect(await cluster.contentOf(only)).toEqual(["<abort>"]);
  const late = { ...producer.identity, version: 1, partition: only } as const;
  const verdict = await cluster.run(outdated.verify(late, 1_000));
  expect(verdict).toMatchObject({ error: expect.stringMatching(/COORDINATOR/) });
});

test("B48: a marker that is delayed past its retry does not end the next transaction", async () => {
  const cluster = await TransactionCluster.create();
  const producer = await cluster.producer(1);
  await producer.send(cluster.a, "first");
  let delayed: (() => void) | undefined;
  cluster.network.onPeerCalls = (_to, calls, deliver) => {
    if (delayed === undefined && calls[0]?.request.kind === "marker") delayed = deliver;
    else deliver();
  };
  expect(await producer.end("commit")).toBeNull();
  await cluster.time.advance(25_500);
  await producer.send(cluster.a, "second");
  delayed!();
  expect(await producer.end("abort")).toBeNull();
  await cluster.time.advance(10);
  expect(await cluster.contentOf(cluster.a)).toEqual(["first", "<commit>", "second", "<abort>"]);
});

test("KAFKA-19999: a transaction completes although its marker's response was lost", async () => {
  const cluster = await TransactionCluster.create();
  const alone = await cluster.named("alone", [2]);
  const producer = await cluster.producer(2);
  await producer.send(alone, "x");
  let attempts = 0;
  cluster.network.onPeerCalls = (_to, _calls, deliver) => {
    deliver();
    if (++attempts > 1) return;
    cluster.network.cut(1, 2);
    cluster.network.heal();
  };
  expect(await producer.end("commit")).toBeNull();
  await cluster.time.advance(500);
  expect(attempts).toBe(2);
  expect(await cluster.transactionState()).toBe("CompleteCommit");
});
