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

/** Applies a change to a valid batch, by default of "a" and "b", and recomputes its CRC. */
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

describe("nothing is stored that a consumer could not parse", () => {
  const invalid: [string, Uint8Array, string][] = [
    [
      "a record count that is too large",
      changed((_, view) => {
        view.setInt32(recordCountAtByte, 2 ** 31 - 1);
        view.setInt32(lastOffsetDeltaAtByte, 2 ** 31 - 2);
      }),
      "INVALID_RECORD",
    ],
    [
      "a record count without any records",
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
    ["a repeated offset delta", changed((bytes) => (bytes[61 + 8 + 3] = 0)), "INVALID_RECORD"],
    ["a wrong record length", changed((bytes) => (bytes[61] = 40)), "INVALID_RECORD"],
    [
      "invalid gzip data",
      changed((_, view) => view.setInt16(attributesAtByte, 1)),
      "INVALID_RECORD",
    ],
    [
      "an unknown codec",
      changed((_, view) => view.setInt16(attributesAtByte, 7)),
      "UNSUPPORTED_COMPRESSION_TYPE",
    ],
    [
      "a control batch",
      changed((_, view) => view.setInt16(attributesAtByte, 0x20)),
      "INVALID_RECORD",
    ],
  ];

  test.each(invalid)("%s", async (_, batch, error) => {
    const { cluster, flights, client } = await oneBroker();
    const sent = client.sendBatches(flights, batch);
    await cluster.time.settle();
    expect(sent.responses).toMatchObject([{ error }]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });

  test("the error names the invalid record", async () => {
    const { cluster, flights, client } = await oneBroker();
    const sent = client.sendBatches(
      flights,
      changed((bytes) => (bytes[61 + 8 + 3] = 0)),
    );
    await cluster.time.settle();
    const message = "expected offset delta 1, found 0";
    expect(sent.responses).toMatchObject([{ recordErrors: [{ index: 1, message }] }]);
  });

  test("a second batch for one partition", async () => {
    const { cluster, flights, client } = await oneBroker();
    const parts = [batchOf(["a", "b", "c"]), batchOf(["d"])];
    const sent = client.sendBatches(flights, Uint8Array.from(Buffer.concat(parts)));
    await cluster.time.settle();
    expect(sent.responses).toMatchObject([{ error: "INVALID_RECORD" }]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });

  test("a wrong maxTimestamp in the header is corrected, along with the CRC", async () => {
    const { cluster, flights, client } = await oneBroker();
    const batch = changed((_, view) => view.setBigInt64(maxTimestampAtByte, 5n));
    client.sendBatches(flights, batch);
    await cluster.time.settle();
    const fetched = await client.fetch(flights);
    const [stored] = "recordSets" in fetched ? fetched.recordSets : [];
    expect(stored && maxTimestampAt(stored, 0)).toBe(1001);
    expect(stored && isBatchIntact(stored, 0, crc32c)).toBe(true);
  });
});

describe("timestamps", () => {
  const hourMs = 3_600_000;
  const yearMs = 365 * 24 * hourMs;
  const afterMax = "message.timestamp.after.max.ms";
  const beforeMax = "message.timestamp.before.max.ms";

  async function attempt(aheadMs: number, configs: Record<string, string> = {}) {
    const { cluster, flights, client } = await oneBroker(configs);
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    const now = cluster.time.wallMs();
    builder.append({ value: "a" }, now);
    builder.append({ value: "b" }, now + aheadMs);
    const sent = client.sendBatches(flights, builder.build({ crc32c }));
    await cluster.time.settle();
    const [response] = sent.responses;
    return response !== undefined && "error" in response
      ? `${response.error} ${response.recordErrors?.map(({ index }) => index).join()}`
      : "accepted";
  }

  test.each<[string, number, Record<string, string>, string]>([
    ["an hour in the future is accepted by default", hourMs, {}, "accepted"],
    ["more than an hour is refused by default", hourMs + 1, {}, "INVALID_TIMESTAMP 1"],
    ["a topic can allow more", yearMs, { [afterMax]: `${yearMs}` }, "accepted"],
    ["a topic can allow less", 11, { [afterMax]: "10" }, "INVALID_TIMESTAMP 1"],
    ["any time in the past is accepted by default", -yearMs, {}, "accepted"],
    ["a topic can limit the past", -11, { [beforeMax]: "10" }, "INVALID_TIMESTAMP 1"],
    ["the limit itself is accepted", -10, { [beforeMax]: "10" }, "accepted"],
  ])("%s", async (...[, aheadMs, configs, expected]) => {
    expect(await attempt(aheadMs, configs)).toBe(expected);
  });

  test("a timestamp beyond the safe integers is refused even without a limit", async () => {
    const configs = { "message.timestamp.after.max.ms": "9223372036854775807" };
    const { cluster, flights, client } = await oneBroker(configs);
    // Its second record is a millisecond later.
    const invalid = changed((_, view) => view.setBigInt64(baseTimestampAtByte, 2n ** 53n - 1n));
    const sent = client.sendBatches(flights, invalid);
    await cluster.time.settle();
    expect(sent.responses).toMatchObject([{ error: "INVALID_TIMESTAMP" }]);
    expect(await client.produce(flights, ["c"])).toMatchObject({ baseOffset: 0 });
  });
});

describe("while a large batch is validated asynchronously", () => {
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

  test("later batches of the same connection wait, so that their order is kept", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of(large, 0));
    const second = client.sendBatches(flights, of("b", 1));
    await cluster.time.settle();
    expect([...first.responses, ...second.responses]).toEqual([]);
    cluster.inspector.release();
    await cluster.time.settle();
    expect([first.responses, second.responses]).toMatchObject([
      [{ baseOffset: 0 }],
      [{ baseOffset: 1 }],
    ]);
  });

  test("a request that waited for memory does not overtake the batch that frees it", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of("x".repeat(600_000)));
    expect(cluster.broker(1).api.canAccept(callerAt("test"))).toBe(false);
    cluster
      .broker(1)
      .api.onceAccepting(callerAt("test"), () => client.sendBatches(flights, of("b")));
    cluster.inspector.release();
    await cluster.time.until(() => first.responses.length > 0);
    expect(first.responses).toMatchObject([{ baseOffset: 0 }]);
  });

  test("other connections to the same partition do not wait", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of(large));
    const other = client.sendBatches(flights, of("b"), { caller: "other" });
    await cluster.time.settle();
    expect([first.responses, other.responses]).toMatchObject([[], [{ baseOffset: 0 }]]);
    cluster.inspector.release();
    await cluster.time.settle();
    expect(first.responses).toMatchObject([{ baseOffset: 1 }]);
  });

  test("its retry gets no definite error, because it may still be stored (I23)", async () => {
    const { cluster, flights, client } = await slowBroker();
    const first = client.sendBatches(flights, of(large, 0));
    const resource = { type: "topic", name: "flights" } as const;
    const change = { resource, key: "max.message.bytes", value: "500" };
    cluster.controller.run({ kind: "alterConfigs", changes: [change], validateOnly: false });
    await cluster.time.advance(10);
    const again = async (baseSequence: number, caller: string) => {
      const sent = client.sendBatches(flights, of(large, baseSequence), { caller });
      await cluster.time.settle();
      return sent.responses[0];
    };
    expect(await again(0, "test")).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(await again(0, "other")).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(await again(1, "other")).toMatchObject({ error: "MESSAGE_TOO_LARGE" });
    cluster.inspector.release();
    await cluster.time.settle();
    expect(first.responses).toMatchObject([{ baseOffset: 0 }]);
    expect(await again(0, "other")).toMatchObject({ baseOffset: 0 });
  });

  test("a retry of a batch queued behind it gets no definite error either", async () => {
    const { cluster, flights, client } = await slowBroker();
    await client.produce(flights, ["a"]);
    const sent = [of("b", 0), of(large, 1), of("c", 2)].map((b) => client.sendBatches(flights, b));
    const again = client.sendBatches(flights, of("c", 2), { caller: "other" });
    const gap = client.sendBatches(flights, of("d", 3), { caller: "other" });
    await cluster.time.settle();
    expect(again.responses).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
    expect(gap.responses).toMatchObject([{ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }]);
    cluster.inspector.release();
    await cluster.time.settle();
    const offsets = sent.map(({ responses: [response] }) => response);
    expect(offsets).toMatchObject([{ baseOffset: 1 }, { baseOffset: 2 }, { baseOffset: 3 }]);
  });

  test("several such batches are appended in the order of their arrival", async () => {
    const { cluster, flights, client } = await slowBroker();
    const sent = [0, 1, 2].map((sequence) =>
      client.sendBatches(flights, of(`${large}${sequence}`, sequence)),
    );
    cluster.inspector.release(2);
    cluster.inspector.release(1);
    await cluster.time.settle();
    expect(sent.flatMap(({ responses }) => responses)).toEqual([]);
    cluster.inspector.release();
    await cluster.time.settle();
    expect(sent.map(({ responses }) => responses)).toMatchObject([
      [{ baseOffset: 0 }],
      [{ baseOffset: 1 }],
      [{ baseOffset: 2 }],
    ]);
  });

  test("an invalid one does not block the batches behind it", async () => {
    const { cluster, flights, client } = await slowBroker();
    const invalid = client.sendBatches(
      flights,
      changed((bytes) => (bytes[61] = 40), of(large)),
    );
    const behind = client.sendBatches(flights, of("b"));
    cluster.inspector.release();
    await cluster.time.settle();
    expect([invalid.responses, behind.responses]).toMatchObject([
      [{ error: "INVALID_RECORD" }],
      [{ baseOffset: 0 }],
    ]);
  });

  test("its request can time out, and the batch is then not stored", async () => {
    const { cluster, flights, client } = await slowBroker();
    const late = client.sendBatches(flights, of(large), { timeoutMs: 100 });
    const behind = client.sendBatches(flights, of("b"), { timeoutMs: 60_000 });
    await cluster.time.advance(200);
    expect(late.responses).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
    expect(behind.responses).toEqual([]);
    cluster.inspector.release();
    await cluster.time.advance(10);
    expect(behind.responses).toMatchObject([{ baseOffset: 0 }]);
    expect(late.responses).toHaveLength(1);
    expect(await client.read(flights)).toEqual(["b"]);
  });

  test("the validation time counts towards the request's timeout", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.inspector.isLarge = ({ block }) => block.length > 1000;
    cluster.network.cut(1, 2); // The follower acknowledges nothing.
    const sent = cluster.at(1).sendBatches(flights, of(large), { timeoutMs: 500 });
    await cluster.time.advance(400);
    cluster.inspector.release();
    await cluster.time.advance(90);
    expect(sent.responses).toEqual([]);
    await cluster.time.advance(50);
    expect(sent.responses).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
  });

  test("other partitions do not wait", async () => {
    const { cluster, flights, client } = await slowBroker();
    const other = await cluster.topic("other");
    client.sendBatches(flights, of(large));
    expect(await client.produce(other, ["a"])).toMatchObject({ baseOffset: 0 });
  });

  test("its bytes count towards the memory limit until it is written", async () => {
    const { cluster, flights, client } = await slowBroker();
    const broker = cluster.broker(1);
    for (let i = 0; i < 300; i++) client.sendBatches(flights, of(large));
    expect(broker.api.canAccept(callerAt("test"))).toBe(false);
    while (cluster.inspector.heldCount > 0) cluster.inspector.release();
    await cluster.time.advance(100);
    expect(broker.api.canAccept(callerAt("test"))).toBe(true);
  });

  test("it is not appended if leadership is lost meanwhile", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    cluster.inspector.isLarge = ({ block }) => block.length > 1000;
    const sent = cluster.at(1).sendBatches(flights, of(large));
    cluster.controller.fence(1);
    await cluster.time.until(() => cluster.state(flights).leader === 2);
    await cluster.time.advance(50);
    cluster.inspector.release();
    await cluster.time.settle();
    expect(sent.responses).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
    expect(await cluster.at(2).read(flights)).toEqual([]);
  });
});
