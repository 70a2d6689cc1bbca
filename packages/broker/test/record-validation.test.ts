import { crc32c, viewOf } from "@sordini/base";
import {
  attributesAtByte,
  baseTimestampAtByte,
  BatchBuilder,
  batchOverheadBytes,
  crcAtByte,
  isBatchIntact,
  lastOffsetDeltaAtByte,
  maxTimestampAt,
  maxTimestampAtByte,
  recordCountAtByte,
} from "@sordini/records";
import { describe, expect, test } from "vitest";
import { batchOf, callerAt, type Idempotence } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { produceRequestBatchCountMax } from "../src/limits.ts";

/** A sound batch of "a" and "b", changed; the CRC is made right again. */
function changed(change: (bytes: Uint8Array, view: DataView) => void, batch = batchOf(["a", "b"])) {
  const view = viewOf(batch);
  change(batch, view);
  view.setUint32(crcAtByte, crc32c(batch.subarray(attributesAtByte)));
  return batch;
}

async function oneBroker(configs: Record<string, string> = {}) {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights", { configs });
  return { cluster, flights, client: cluster.at(1) };
}

describe("of what no consumer could read nothing is stored", () => {
  const wild: [string, Uint8Array, string][] = [
    [
      "a count that the bytes do not hold",
      changed((_, view) => {
        view.setInt32(recordCountAtByte, 2 ** 31 - 1);
        view.setInt32(lastOffsetDeltaAtByte, 2 ** 31 - 2);
      }),
      "INVALID_RECORD",
    ],
    [
      "a count and not one byte of records",
      changed(
        (_, view) => {
          view.setInt32(8, batchOverheadBytes - 12);
          view.setInt32(recordCountAtByte, 1000);
          view.setInt32(lastOffsetDeltaAtByte, 999);
        },
        batchOf(["a"]).subarray(0, batchOverheadBytes),
      ),
      "INVALID_RECORD",
    ],
    ["an offset delta twice", changed((bytes) => (bytes[61 + 8 + 3] = 0)), "INVALID_RECORD"],
    ["a length that is wrong", changed((bytes) => (bytes[61] = 40)), "INVALID_RECORD"],
    [
      "gzip that is none",
      changed((_, view) => view.setInt16(attributesAtByte, 1)),
      "INVALID_RECORD",
    ],
    [
      "a codec that is none",
      changed((_, view) => view.setInt16(attributesAtByte, 7)),
      "UNSUPPORTED_COMPRESSION_TYPE",
    ],
    [
      "a control batch",
      changed((_, view) => view.setInt16(attributesAtByte, 0x20)),
      "INVALID_RECORD",
    ],
  ];

  test.each(wild)("%s", async (_, batch, error) => {
    const { cluster, flights, client } = await oneBroker();
    const sent = client.sendBatches(flights, batch);
    await cluster.time.settle();
    expect(sent.answers).toMatchObject([{ error }]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });

  test("the record to blame is named", async () => {
    const { cluster, flights, client } = await oneBroker();
    const sent = client.sendBatches(
      flights,
      changed((bytes) => (bytes[61 + 8 + 3] = 0)),
    );
    await cluster.time.settle();
    const message = "expected offset delta 1, found 0";
    expect(sent.answers).toMatchObject([{ recordErrors: [{ index: 1, message }] }]);
  });

  test("it is counted through all batches that were sent for the partition", async () => {
    const { cluster, flights, client } = await oneBroker();
    const parts = [batchOf(["a", "b", "c"]), changed((bytes) => (bytes[61 + 8 + 3] = 0))];
    const sent = client.sendBatches(flights, Uint8Array.from(Buffer.concat(parts)));
    await cluster.time.settle();
    expect(sent.answers).toMatchObject([{ recordErrors: [{ index: 4 }] }]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });

  test("a request of too many batches", async () => {
    const { cluster, flights, client } = await oneBroker();
    const { topicId } = await cluster.topic("wide", { partitions: 20 });
    const one = batchOf(["a"]);
    const batches = new Uint8Array(one.length * 1024);
    for (let i = 0; i < 1024; i++) batches.set(one, i * one.length);
    const answers: (string | undefined)[] = [];
    const partitions = Array.from({ length: 17 }, (_, partition) => {
      return { topicId, partition, leaderEpoch: -1, batches: batches.slice() };
    });
    cluster
      .broker(1)
      .produce(
        { caller: callerAt("test"), acks: -1, timeoutMs: 5000, partitions },
        (index, result) => {
          answers[index] = "error" in result ? result.error : undefined;
        },
      );
    await cluster.time.until(() => answers.length === 17);
    expect(produceRequestBatchCountMax).toBe(16 * 1024);
    expect(answers).toEqual([...Array.from({ length: 16 }), "INVALID_RECORD"]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });

  test("a header's largest timestamp is set right, and its CRC with it", async () => {
    const { cluster, flights, client } = await oneBroker();
    const batch = changed((_, view) => view.setBigInt64(maxTimestampAtByte, 5n));
    client.sendBatches(flights, batch);
    await cluster.time.settle();
    const fetched = await client.fetch(flights);
    const [run] = "runs" in fetched ? fetched.runs : [];
    expect(run && maxTimestampAt(run, 0)).toBe(1001);
    expect(run && isBatchIntact(run, 0, crc32c)).toBe(true);
  });
});

describe("timestamps", () => {
  const hourMs = 3_600_000;
  const yearMs = 365 * 24 * hourMs;

  async function attempt(aheadMs: number, configs: Record<string, string> = {}) {
    const { cluster, flights, client } = await oneBroker(configs);
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    const now = cluster.time.wallMs();
    builder.append({ value: "a" }, now);
    builder.append({ value: "b" }, now + aheadMs);
    const sent = client.sendBatches(flights, builder.build({ crc32c }));
    await cluster.time.settle();
    const [answer] = sent.answers;
    return answer !== undefined && "error" in answer
      ? `${answer.error} ${answer.recordErrors?.map(({ index }) => index).join()}`
      : "taken";
  }

  test.each<[string, number, Record<string, string>, string]>([
    ["an hour ahead is allowed", hourMs, {}, "taken"],
    ["more is not", hourMs + 1, {}, "INVALID_TIMESTAMP 1"],
    [
      "unless the topic says so",
      yearMs,
      { "message.timestamp.after.max.ms": `${yearMs}` },
      "taken",
    ],
    ["less if it says so", 11, { "message.timestamp.after.max.ms": "10" }, "INVALID_TIMESTAMP 1"],
    ["any past is allowed", -yearMs, {}, "taken"],
    ["unless it says so", -11, { "message.timestamp.before.max.ms": "10" }, "INVALID_TIMESTAMP 1"],
    ["and kept to", -10, { "message.timestamp.before.max.ms": "10" }, "taken"],
  ])("%s", async (...[, aheadMs, configs, expected]) => {
    expect(await attempt(aheadMs, configs)).toBe(expected);
  });

  test("one that no header could hold is refused where any time is allowed", async () => {
    const configs = { "message.timestamp.after.max.ms": "9223372036854775807" };
    const { cluster, flights, client } = await oneBroker(configs);
    // Its second record is a millisecond later.
    const wild = changed((_, view) => view.setBigInt64(baseTimestampAtByte, 2n ** 53n - 1n));
    const sent = client.sendBatches(flights, wild);
    await cluster.time.settle();
    expect(sent.answers).toMatchObject([{ error: "INVALID_TIMESTAMP" }]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });
});

describe("while a large batch is looked into elsewhere", () => {
  const large = "x".repeat(2000);
  const of = (value: string, baseSequence?: number): Uint8Array => {
    const producer: Idempotence = { id: 7, epoch: 0, baseSequence: baseSequence ?? 0 };
    return batchOf([value], baseSequence === undefined ? undefined : producer);
  };

  async function slowBroker() {
    const opened = await oneBroker({ "max.message.bytes": "1000000" });
    opened.cluster.inspector.isLarge = ({ block }) => block.length > 1000;
    return opened;
  }

  test("what was sent behind it waits, so that a producer's order is kept", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of(large, 0));
    const second = client.sendBatches(flights, of("b", 1));
    await cluster.time.settle();
    expect([...first.answers, ...second.answers]).toEqual([]);
    cluster.inspector.answer();
    await cluster.time.settle();
    expect([first.answers, second.answers]).toMatchObject([
      [{ baseOffset: 0 }],
      [{ baseOffset: 1 }],
    ]);
  });

  test("a request that waited for memory does not overtake the batch that frees it", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of("x".repeat(600_000)));
    expect(cluster.broker(1).canAccept(callerAt("test"))).toBe(false);
    cluster.broker(1).onceAccepting(callerAt("test"), () => client.sendBatches(flights, of("b")));
    cluster.inspector.answer();
    await cluster.time.until(() => first.answers.length > 0);
    expect(first.answers).toMatchObject([{ baseOffset: 0 }]);
  });

  test("what others send to the same partition does not wait", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of(large));
    const other = client.sendBatches(flights, of("b"), { caller: "other" });
    await cluster.time.settle();
    expect([first.answers, other.answers]).toMatchObject([[], [{ baseOffset: 0 }]]);
    cluster.inspector.answer();
    await cluster.time.settle();
    expect(first.answers).toMatchObject([{ baseOffset: 1 }]);
  });

  test("its second copy is refused for nothing: the first may still be stored (I23)", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of(large, 0));
    const resource = { type: "topic", name: "flights" } as const;
    const change = { resource, key: "max.message.bytes", value: "500" };
    cluster.controller.run({ kind: "alterConfigs", changes: [change], validateOnly: false });
    await cluster.time.advance(10);
    const again = async (baseSequence: number, caller: string) => {
      const sent = client.sendBatches(flights, of(large, baseSequence), { caller });
      await cluster.time.settle();
      return sent.answers[0];
    };
    expect(await again(0, "test")).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(await again(0, "other")).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(await again(1, "other")).toMatchObject({ error: "MESSAGE_TOO_LARGE" });
    cluster.inspector.answer();
    await cluster.time.settle();
    expect(first.answers).toMatchObject([{ baseOffset: 0 }]);
    expect(await again(0, "other")).toMatchObject({ baseOffset: 0 });
  });

  test("nor is a second copy of what waits behind it out of order for good", async () => {
    const { cluster, flights, client } = await slowBroker();
    await client.produce(flights, ["a"]);
    const sent = [of("b", 0), of(large, 1), of("c", 2)].map((b) => client.sendBatches(flights, b));
    const again = client.sendBatches(flights, of("c", 2), { caller: "other" });
    const gap = client.sendBatches(flights, of("d", 3), { caller: "other" });
    await cluster.time.settle();
    expect(again.answers).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
    expect(gap.answers).toMatchObject([{ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }]);
    cluster.inspector.answer();
    await cluster.time.settle();
    const offsets = sent.map(({ answers: [answer] }) => answer);
    expect(offsets).toMatchObject([{ baseOffset: 1 }, { baseOffset: 2 }, { baseOffset: 3 }]);
  });

  test("several of them are taken in the order in which they came", async () => {
    const { cluster, flights, client } = await slowBroker();
    const sent = [0, 1, 2].map((sequence) =>
      client.sendBatches(flights, of(`${large}${sequence}`, sequence)),
    );
    cluster.inspector.answer(2);
    cluster.inspector.answer(1);
    await cluster.time.settle();
    expect(sent.flatMap(({ answers }) => answers)).toEqual([]);
    cluster.inspector.answer();
    await cluster.time.settle();
    expect(sent.map(({ answers }) => answers)).toMatchObject([
      [{ baseOffset: 0 }],
      [{ baseOffset: 1 }],
      [{ baseOffset: 2 }],
    ]);
  });

  test("one that is refused keeps nobody from its place", async () => {
    const { cluster, flights, client } = await slowBroker();
    const wild = client.sendBatches(
      flights,
      changed((bytes) => (bytes[61] = 40), of(large)),
    );
    const behind = client.sendBatches(flights, of("b"));
    cluster.inspector.answer();
    await cluster.time.settle();
    expect([wild.answers, behind.answers]).toMatchObject([
      [{ error: "INVALID_RECORD" }],
      [{ baseOffset: 0 }],
    ]);
  });

  test("its producer is told in time, and then it is not stored any more", async () => {
    const { cluster, flights, client } = await slowBroker();
    const late = client.sendBatches(flights, of(large), { timeoutMs: 100 });
    const behind = client.sendBatches(flights, of("b"), { timeoutMs: 60_000 });
    await cluster.time.advance(200);
    expect(late.answers).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
    expect(behind.answers).toEqual([]);
    cluster.inspector.answer();
    await cluster.time.advance(10);
    expect(behind.answers).toMatchObject([{ baseOffset: 0 }]);
    expect(late.answers).toHaveLength(1);
    expect(await client.read(flights)).toEqual(["b"]);
  });

  test("what the look took is no longer there for the rest", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.inspector.isLarge = ({ block }) => block.length > 1000;
    cluster.network.cut(1, 2); // the follower acknowledges nothing
    const sent = cluster.at(1).sendBatches(flights, of(large), { timeoutMs: 500 });
    await cluster.time.advance(400);
    cluster.inspector.answer();
    await cluster.time.advance(90);
    expect(sent.answers).toEqual([]);
    await cluster.time.advance(50);
    expect(sent.answers).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
  });

  test("other partitions do not wait", async () => {
    const { cluster, flights, client } = await slowBroker();
    const other = await cluster.topic("other");
    client.sendBatches(flights, of(large));
    expect(await client.produce(other, ["a"])).toMatchObject({ baseOffset: 0 });
  });

  test("its bytes count, and are given back", async () => {
    const { cluster, flights, client } = await slowBroker();
    const broker = cluster.broker(1);
    for (let i = 0; i < 300; i++) client.sendBatches(flights, of(large));
    expect(broker.canAccept(callerAt("test"))).toBe(false);
    while (cluster.inspector.heldCount > 0) cluster.inspector.answer();
    await cluster.time.advance(100);
    expect(broker.canAccept(callerAt("test"))).toBe(true);
  });

  test("leadership may be lost: then nothing is appended", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.inspector.isLarge = ({ block }) => block.length > 1000;
    const sent = cluster.at(1).sendBatches(flights, of(large));
    cluster.controller.fence(1);
    await cluster.time.until(() => cluster.state(flights).leader === 2);
    await cluster.time.advance(50);
    cluster.inspector.answer();
    await cluster.time.settle();
    expect(sent.answers).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
    expect(await cluster.at(2).read(flights)).toEqual([]);
  });
});
