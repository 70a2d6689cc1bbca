import { failure } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { type Response, TransactionalPartition } from "./transactional-partition.ts";

const unavailable = failure("COORDINATOR_NOT_AVAILABLE", "The coordinator is loading");
const notAdded = failure("TRANSACTION_ABORTABLE", "The partition was not added");
const plain = { isTransactional: false, version: null } as const;

describe("a transactional batch", () => {
  test("a request and its batches are both transactional, or neither is (B56)", async () => {
    const partition = await TransactionalPartition.start();
    expect(await partition.write({ isTransactional: false })).toBe("INVALID_RECORD");
    expect(await partition.write({ version: null })).toBe("INVALID_RECORD");
    expect(await partition.write({ acks: 1 })).toBe("INVALID_REQUIRED_ACKS");
    expect(partition.replica().log?.logEnd).toBe(0);
  });

  test("the batches behind the first share its verification and keep their order", async () => {
    const partition = await TransactionalPartition.start();
    const sent = [0, 1, 2].map((sequence) => partition.send({ sequence }));
    expect(await partition.outcomeOf(partition.send({ ...plain, id: 2, caller: "b" }))).toBe(0);
    expect(partition.verifications).toHaveLength(1);
    await partition.verify(null);
    for (const [i, each] of sent.entries()) expect(await partition.outcomeOf(each)).toBe(i + 1);
    expect(await partition.outcomeOf(partition.send({ sequence: 3 }))).toBe(4);
  });

  test("a first batch that exceeds the memory limit by itself can be recompressed", async () => {
    const configs = { "compression.type": "gzip", "max.message.bytes": "4000000" };
    const partition = await TransactionalPartition.start([1], configs);
    const unchanged = (_codec: string, bytes: Uint8Array) => bytes;
    const compression = { compress: unchanged, decompress: unchanged };
    partition.cluster.inspector.decompression = { compression, bytesMax: 4_000_000 };
    expect(await partition.write({ value: "x".repeat(3_000_000) })).toBe(0);
  });

  test("the coordinator's refusal reaches the producer, and nothing is stored", async () => {
    const partition = await TransactionalPartition.start();
    const sent = [partition.send(), partition.send({ sequence: 1 })];
    await partition.verify(notAdded);
    expect(sent.map(({ outcome }) => outcome)).toEqual([notAdded.error, notAdded.error]);
    expect(partition.replica().log?.logEnd).toBe(0);
  });

  test.each([
    { timeoutMs: 5_000, verdict: unavailable, error: "NOT_ENOUGH_REPLICAS" },
    { timeoutMs: 100, verdict: null, error: "REQUEST_TIMED_OUT" },
  ])("a batch that got $error is not overtaken", async ({ timeoutMs, verdict, error }) => {
    const partition = await TransactionalPartition.start();
    const first = partition.send({ timeoutMs });
    await partition.cluster.time.advance(500);
    await partition.verify(verdict);
    expect(first.outcome).toBe(error);
    expect(await partition.write({ sequence: 1 })).toBe("NOT_ENOUGH_REPLICAS");
    expect(await partition.write()).toBe(0);
    expect(await partition.write({ sequence: 1 })).toBe(1);
  });

  // If a new producer's second batch were stored, the retry of its first would be out of order.
  test("a batch that was refused before it was read is not overtaken", async () => {
    const partition = await TransactionalPartition.start([1, 2], { "min.insync.replicas": "2" });
    const { cluster } = partition;
    cluster.killAndFence(2);
    await cluster.time.advance(100);
    expect(await partition.outcomeOf(partition.send())).toBe("NOT_ENOUGH_REPLICAS");
    await cluster.startBroker(2);
    await cluster.time.advance(1_000);
    expect(await partition.write({ sequence: 1 })).toBe("NOT_ENOUGH_REPLICAS");
    expect(await partition.write()).toBe(0);
    expect(await partition.write({ sequence: 1 })).toBe(1);
  });

  test("a refusal is not definite while another copy may still be stored (I23)", async () => {
    const partition = await TransactionalPartition.start();
    const original = partition.send();
    const mistaken = partition.send({ caller: "b", version: null });
    expect(await partition.outcomeOf(mistaken)).toBe("REQUEST_TIMED_OUT");
    const retry = partition.send({ caller: "c" });
    await partition.verify(null);
    expect([await partition.outcomeOf(original), await partition.outcomeOf(retry)]).toEqual([0, 0]);
  });

  test("a retry gets its offset without the coordinator, even after the marker", async () => {
    const partition = await TransactionalPartition.start();
    await partition.write();
    await partition.mark({ result: "commit" });
    expect(await partition.outcomeOf(partition.send())).toBe(0);
    expect(partition.stateOn().lastStable).toBe(2);
  });

  test("a producer cannot write outside its open transaction", async () => {
    const partition = await TransactionalPartition.start();
    await partition.write();
    expect(await partition.write({ ...plain, sequence: 1 })).toBe("INVALID_TXN_STATE");
    expect(await partition.write({ ...plain, epoch: 1 })).toBe("INVALID_TXN_STATE");
    expect(await partition.write({ epoch: 1 })).toBe("TRANSACTION_ABORTABLE");
    await partition.mark({ producerEpoch: 1 });
    expect(await partition.write({ ...plain, epoch: 1 })).toBe(2);
  });

  test("in version 2 every transaction starts at sequence 0", async () => {
    const partition = await TransactionalPartition.start();
    expect(await partition.write({ version: 2, sequence: 1 })).toBe("OUT_OF_ORDER_SEQUENCE_NUMBER");
    expect(await partition.write({ version: 2 })).toBe(0);
    await partition.mark({ version: 2, producerEpoch: 1 });
    const next = { version: 2, epoch: 1 } as const;
    expect(await partition.write({ ...next, sequence: 1 })).toBe("OUT_OF_ORDER_SEQUENCE_NUMBER");
    expect(await partition.write({ version: 2, sequence: 1 })).toBe("INVALID_PRODUCER_EPOCH");
    expect(await partition.write(next)).toBe(2);
    expect(await partition.write({ id: 2, version: 1, sequence: 7 })).toBe(3);
  });

  test("the previous transaction's marker does not refuse a version 2 batch", async () => {
    const partition = await TransactionalPartition.start();
    await partition.write({ version: 2 });
    const next = partition.send({ version: 2, epoch: 1 });
    await partition.mark({ version: 2, producerEpoch: 1 });
    await partition.verify(null);
    expect(await partition.outcomeOf(next)).toBe(2);
    expect(await partition.mark({ version: 2, producerEpoch: 1 })).toBe("INVALID_PRODUCER_EPOCH");
    expect(partition.stateOn()).toEqual({ lastStable: 2, aborted: ["1:0-1"] });
  });
});

describe("a marker", () => {
  test("needs enough in-sync replicas, but no capacity for its producer", async () => {
    const partition = await TransactionalPartition.start([1, 2], { "min.insync.replicas": "2" });
    await partition.configure("sordini.producer.state.max.entries", 1);
    await partition.write({ id: 2 });
    expect(await partition.mark()).toBe("stored");
    partition.cluster.killAndFence(2);
    await partition.cluster.time.advance(100);
    expect(await partition.mark({ producerId: 2 })).toBe("NOT_ENOUGH_REPLICAS");
  });

  test("is refused from a deposed coordinator, also by the next leader (I37)", async () => {
    const partition = await TransactionalPartition.start([1, 2]);
    await partition.mark({ coordinatorEpoch: 4 });
    await partition.write();
    partition.cluster.killAndFence(1);
    await partition.cluster.startBroker(1);
    await partition.cluster.time.advance(1_000);
    expect(partition.leaderId).toBe(2);
    expect(await partition.mark({ coordinatorEpoch: 3 })).toBe("TRANSACTION_COORDINATOR_FENCED");
    expect(partition.stateOn().lastStable).toBe(1);
  });
});

describe("a marker between the verification and the append", () => {
  // The coordinator has verified the transaction, and then aborts it. Its verdict, its marker, a
  // second batch and a change of leader reach the partition in every possible order.
  const orders = permutationsOf(["verdict", "marker", "second batch", "new leader"] as const);
  const cases = ([1, 2] as const).flatMap((version) =>
    [false, true].map((isKnown) => ({ version, isKnown })),
  );

  test.each(cases)(
    "leaves no transaction open (B49): version $version, known producer $isKnown",
    async ({ version, isKnown }) => {
      const partition = await TransactionalPartition.start([1, 2]);
      for (const [index, order] of orders.entries()) {
        const id = index + 1;
        if (isKnown) await partition.mark({ producerId: id });
        const sent = await runRace(partition, { id, version, order });
        for (const each of sent) await partition.outcomeOf(each);
        const { log, producers } = partition.replica();
        const isInTime = order.find((event) => event !== "second batch") === "verdict";
        const isStored = typeof sent[0]?.outcome === "number";
        const isOpen = producers?.lastStable !== log?.logEnd;
        expect({ order, isStored, isOpen }).toEqual({ order, isStored: isInTime, isOpen: false });
      }
    },
  );
});

type RaceEvent = "verdict" | "marker" | "second batch" | "new leader";

async function runRace(
  partition: TransactionalPartition,
  { id, version, order }: { id: number; version: 1 | 2; order: readonly RaceEvent[] },
): Promise<Response[]> {
  const { cluster, verifications } = partition;
  const sent = [partition.send({ id, version })];
  await cluster.time.advance(1);
  const [respond] = verifications.splice(0);
  const marker = { producerId: id, version, producerEpoch: version === 2 ? 1 : 0 };
  let isAborted = false;
  for (const event of order) {
    if (event === "verdict") respond?.(null);
    if (event === "second batch") sent.push(partition.send({ id, version, sequence: 1 }));
    if (event === "new leader") await moveLeadership(partition, 2);
    if (event === "marker") isAborted = (await partition.mark(marker)) === "stored";
    await partition.verify(isAborted ? notAdded : null);
    await cluster.time.advance(50);
    // Once the other leader has stored the marker, the first one leads again.
    if (isAborted && partition.leaderId === 2) await moveLeadership(partition, 1);
  }
  expect(isAborted).toBe(true);
  return sent;
}

async function moveLeadership({ cluster, ref }: TransactionalPartition, to: 1 | 2): Promise<void> {
  if (to === 2) cluster.controller.fence(1);
  else cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: null });
  await cluster.time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.time.advance(50);
  expect(cluster.state(ref).leader).toBe(to);
}

function permutationsOf<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, i) =>
    permutationsOf(items.toSpliced(i, 1)).map((rest) => [item, ...rest]),
  );
}
