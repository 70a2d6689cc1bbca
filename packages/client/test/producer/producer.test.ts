import { describe, expect, test } from "vitest";
import {
  type ClientApi,
  json,
  type Producer,
  type ProducerOptions,
  type RecordMetadata,
  SerializationError,
  string,
  TimeoutError,
} from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";
import { clientWithClock } from "../fake/client-with-clock.ts";

interface Fixture extends AsyncDisposable {
  readonly cluster: FakeCluster;
  readonly client: ClientApi;
  readonly producer: Producer;
  /** Advances the client's clock. */
  readonly passTime: (ms: number) => void;
}

async function setUp(options: ProducerOptions = {}, partitions = 1): Promise<Fixture> {
  const cluster = await FakeCluster.start(3);
  cluster.createTopic("t", partitions);
  const settings = { bootstrap: cluster.bootstrap, requestTimeoutMs: 2_000 };
  const { client, passTime } = clientWithClock(settings);
  const producer = client.producer(options);
  return {
    cluster,
    client,
    producer,
    passTime,
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

function numbers(count: number, from = 0): string[] {
  return Array.from({ length: count }, (_, i) => String(from + i));
}

describe("batches", () => {
  test("records sent in one tick form one batch, and each gets its offset", async () => {
    await using w = await setUp();
    const { producer, cluster } = w;
    const results = await Promise.all(
      numbers(500).map((value) => producer.send("t", { value, partition: 0 })),
    );
    expect(results.map(({ offset }) => offset)).toEqual(numbers(500).map(Number));
    expect(cluster.log("t").batches.length).toBe(1);
    expect(cluster.log("t").values()).toEqual(numbers(500));
  });

  test("records accumulate in the next batch while a request is in flight", async () => {
    await using w = await setUp();
    const { producer, cluster } = w;
    const held = Promise.withResolvers<void>();
    cluster.onProduce = () => held.promise.then(() => "append" as const);
    const first = producer.send("t", { value: "first" });
    await expect.poll(() => w.cluster.broker(0).requestCount).toBe(1);
    const more = numbers(50).map((value) => producer.send("t", { value }));
    held.resolve();
    await Promise.all([first, ...more]);
    expect(cluster.log("t").batches.length).toBe(2);
  });

  test("a batch lingers until it is full, or until flush", async () => {
    await using w = await setUp({ lingerMs: 60_000, batchBytes: 1_000 });
    const { producer, cluster } = w;
    const sent = numbers(3).map((value) => producer.send("t", { value: value.repeat(400) }));
    await Promise.all(sent.slice(0, 2));
    expect(cluster.log("t").batches.length).toBe(1);
    await producer.flush();
    expect(cluster.log("t").batches.length).toBe(2);
    await sent[2];
  });

  test("a batch is sent when lingerMs expires", async () => {
    await using w = await setUp({ lingerMs: 20 });
    await w.producer.send("t", { value: "x" });
    expect(w.cluster.log("t").values()).toEqual(["x"]);
  });

  test("a record larger than batchBytes gets its own batch", async () => {
    await using w = await setUp({ batchBytes: 1_000 });
    const values = ["a", "b".repeat(5_000), "c"];
    await w.producer.sendMany(
      "t",
      values.map((value) => ({ value })),
    );
    expect(w.cluster.log("t").values()).toEqual(values);
    expect(w.cluster.log("t").batches.length).toBe(3);
  });

  test.each(["gzip", "snappy", "lz4", "zstd"] as const)(
    "%s: batches stay in order when large ones are compressed on the thread pool",
    async (compression) => {
      await using w = await setUp({ compression, batchBytes: 270_000 });
      const values = numbers(400).map((value) => value.repeat(500));
      await w.producer.sendMany(
        "t",
        values.map((value) => ({ value })),
      );
      expect(w.cluster.log("t").values()).toEqual(values);
      const stored = w.cluster.log("t").batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
      expect(stored).toBeLessThan(200_000);
    },
  );
});

describe("partitions", () => {
  test("keys hash as in Java, an explicit partition wins, and keyless records stick", async () => {
    await using w = await setUp({}, 12);
    const { producer } = w;
    expect((await producer.send("t", { key: "foobar", value: "" })).partition).toBe(6);
    expect((await producer.send("t", { key: "", value: "" })).partition).toBe(9);
    expect((await producer.send("t", { key: "foobar", value: "", partition: 2 })).partition).toBe(
      2,
    );
    const results = await producer.sendMany("t", [{ value: "a" }, { value: "b" }, { value: "c" }]);
    expect(new Set(results.map(({ partition }) => partition)).size).toBe(1);
  });

  test("records without a key eventually reach all partitions", async () => {
    await using w = await setUp({ batchBytes: 1_000 }, 3);
    const results = await w.producer.sendMany(
      "t",
      numbers(300).map((value) => ({ value: value.repeat(50) })),
    );
    expect(new Set(results.map(({ partition }) => partition)).size).toBe(3);
  });

  test("a custom partitioner is used, and an invalid result is rejected", async () => {
    await using w = await setUp({ partitioner: ({ key }) => Number(key) }, 3);
    expect((await w.producer.send("t", { key: "2", value: "" })).partition).toBe(2);
    await expect(w.producer.send("t", { key: "7", value: "" })).rejects.toThrow(
      "The partitioner must return 0 to 2, got 7",
    );
    await expect(w.producer.send("t", { value: "", partition: 3 })).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      partition: 3,
    });
  });
});

describe("order survives failures", () => {
  const retriable = [
    "NOT_ENOUGH_REPLICAS",
    "REQUEST_TIMED_OUT",
    "UNKNOWN_LEADER_EPOCH",
    "KAFKA_STORAGE_ERROR",
  ] as const;

  test.each(retriable)("%s is retried without reordering", async (error) => {
    await using w = await setUp({ batchBytes: 500, requestBytes: 1_500 });
    let failures = 0;
    w.cluster.onProduce = ({ requestNumber }) => {
      if (requestNumber % 3 === 0) return "append";
      failures++;
      return { error };
    };
    const values = numbers(60).map((value) => value.padStart(100, "0"));
    await w.producer.sendMany(
      "t",
      values.map((value) => ({ value })),
    );
    expect(failures).toBeGreaterThan(2);
    expect(w.cluster.log("t").values()).toEqual(values);
  });

  test.each([
    { idempotent: true, how: "stores each batch once" },
    { idempotent: false, how: "may store one twice, but never out of order" },
  ])("after a broken connection, idempotent: $idempotent $how", async ({ idempotent }) => {
    await using w = await setUp({ batchBytes: 500, requestBytes: 1_500, idempotent });
    let drops = 0;
    w.cluster.onProduce = ({ requestNumber }) => {
      if (requestNumber % 3 !== 0) return "append";
      return drops++ % 2 === 0 ? "drop" : "appendAndDrop";
    };
    const values = numbers(200).map((value) => value.padStart(100, "0"));
    await w.producer.sendMany(
      "t",
      values.map((value) => ({ value })),
    );
    expect(drops).toBeGreaterThan(2);
    const stored = w.cluster.log("t").values();
    expect(stored.length === values.length).toBe(idempotent);
    expect([...new Set(stored)]).toEqual(values); // first occurrences, in order
  });

  test("uses the leader hint in an error response without refreshing metadata", async () => {
    await using w = await setUp();
    await w.producer.send("t", { value: "before" });
    const { metadataRequests } = w.cluster;
    w.cluster.moveLeader("t", 0, 1);
    await w.producer.send("t", { value: "after" });
    expect(w.cluster.metadataRequests).toBe(metadataRequests);
    expect(w.cluster.broker(1).requestCount).toBe(1);
  });

  test("a lagging broker cannot send the producer back to the old leader", async () => {
    await using w = await setUp();
    await w.producer.send("t", { value: "before" });
    w.cluster.moveLeader("t", 0, 1);
    for (const { nodeId } of w.cluster.brokers) w.cluster.staleLeaders.set(nodeId, 0);
    await w.producer.send("t", { value: "moved" });
    w.cluster.onProduce = ({ requestNumber }) =>
      // Forces a metadata refresh.
      requestNumber === 2 ? { error: "NOT_ENOUGH_REPLICAS" } : "append";
    await w.producer.send("t", { value: "after" });
    expect(w.cluster.log("t").values()).toEqual(["before", "moved", "after"]);
    expect(w.cluster.broker(0).requestCount).toBe(2);
  });

  test("switches to the new leader after the old one is killed", async () => {
    await using w = await setUp();
    await w.producer.send("t", { value: "before" });
    w.cluster.broker(0).close();
    const after = w.producer.send("t", { value: "after" });
    w.cluster.moveLeader("t", 0, 2);
    expect(await after).toMatchObject({ offset: 1 });
    expect(w.cluster.broker(2).requestCount).toBe(1);
  });

  test("abandons a silent leader as soon as metadata reports a new one", async () => {
    await using w = await setUp();
    w.cluster.onProduce = ({ brokerId }) => (brokerId === 0 ? "ignore" : "append");
    const sent = w.producer.send("t", { value: "x" });
    await expect.poll(() => w.cluster.broker(0).requestCount).toBe(1);
    w.cluster.moveLeader("t", 0, 1);
    expect(await sent).toMatchObject({ offset: 0 });
  });
});

describe("delivery failures", () => {
  test("a rejected batch does not fail other batches", async () => {
    await using w = await setUp({ batchBytes: 500 });
    w.cluster.onProduce = ({ batch }) =>
      batch.length > 2_000 ? { error: "MESSAGE_TOO_LARGE" } : "append";
    const sent = ["a", "b".repeat(2_500), "c"].map((value) => w.producer.send("t", { value }));
    const outcomes = await Promise.allSettled(sent);
    expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
    expect(outcomes[1]).toMatchObject({ reason: { code: "MESSAGE_TOO_LARGE", topic: "t" } });
    expect(String((outcomes[1] as PromiseRejectedResult).reason)).toMatch(
      /The record is too large for topic "t": .*raise that limit with alterConfigs/,
    );
    expect(w.cluster.log("t").values()).toEqual(["a", "c"]);
  });

  test("a batch above the topic's limit is halved until it fits", async () => {
    await using w = await setUp({ batchBytes: 100_000 });
    w.cluster.onProduce = ({ batch }) =>
      batch.length > 1_000 ? { error: "MESSAGE_TOO_LARGE" } : "append";
    const values = numbers(40).map((value) => value.padStart(100, "0"));
    const results = await w.producer.sendMany(
      "t",
      values.map((value) => ({ value, headers: { h: "1" } })),
    );
    expect(w.cluster.log("t").values()).toEqual(values);
    expect(results.map(({ offset }) => offset)).toEqual(numbers(40).map(Number));
    expect(w.producer.bufferedBytes).toBe(0);
  });

  test("a missing topic fails after topicTimeoutMs with its name", async () => {
    await using w = await setUp({ topicTimeoutMs: 50 });
    await expect(w.producer.send("nowhere", { value: "x" })).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      topic: "nowhere",
      message: 'there is no topic "nowhere"',
    });
  });

  // If the first lookup to time out removed the topic from the refresh, the second one would wait
  // forever.
  test("concurrent lookups with different timeouts both settle", async () => {
    await using w = await setUp({ topicTimeoutMs: 50 });
    const patient = w.client.producer({ topicTimeoutMs: 200 });
    const sent = [w.producer, patient].map((each) => each.send("nowhere", { value: "x" }));
    const results = await Promise.allSettled(sent);
    expect(results.map(({ status }) => status)).toEqual(["rejected", "rejected"]);
  });

  test("a topic that is created a moment later is waited for", async () => {
    await using w = await setUp();
    const sent = w.producer.send("late", { value: "x" });
    await expect.poll(() => w.cluster.metadataRequests).toBeGreaterThan(1);
    w.cluster.createTopic("late", 1);
    expect(await sent).toMatchObject({ topic: "late", offset: 0 });
  });

  test("a send to a deleted topic fails", async () => {
    await using w = await setUp({ topicTimeoutMs: 50 });
    await w.producer.send("t", { value: "x" });
    w.cluster.onProduce = () => ({ error: "UNKNOWN_TOPIC_ID" });
    await expect(w.producer.send("t", { value: "y" })).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      message: 'Topic "t" no longer exists',
    });
  });

  test("a different error resets the missing-topic timeout", async () => {
    await using w = await setUp({ topicTimeoutMs: 5000 });
    let requests = 0;
    w.cluster.onProduce = () => {
      requests++;
      if (requests === 3) w.passTime(5000);
      if (requests > 3) return "append";
      return { error: requests === 1 ? "UNKNOWN_TOPIC_ID" : "NOT_ENOUGH_REPLICAS" };
    };
    expect(await w.producer.send("t", { value: "x" })).toMatchObject({ offset: 0 });
  });

  test("a lost connection resets the missing-topic timeout", async () => {
    await using w = await setUp({ topicTimeoutMs: 5000 });
    await w.producer.send("t", { value: "x" });
    const leader = w.cluster.broker(0);
    const comeBack = (): void => {
      w.passTime(5000);
      void leader.listen();
    };
    w.cluster.onProduce = () => {
      setTimeout(() => leader.close(), 1);
      setTimeout(comeBack, 300);
      w.cluster.onProduce = () => "append";
      return { error: "UNKNOWN_TOPIC_ID" };
    };
    expect(await w.producer.send("t", { value: "y" })).toMatchObject({ offset: 1 });
  });

  // Records that are sent after the first timeout must time out too.
  test("a partition without a leader: each delivery times out", async () => {
    await using w = await setUp({ deliveryTimeoutMs: 100_000 });
    await w.producer.send("t", { value: "x" });
    w.cluster.moveLeader("t", 0, -1);
    for (const value of ["y", "z", "w"]) {
      const sent = w.producer.send("t", { value });
      w.passTime(100_000);
      await expect(sent).rejects.toBeInstanceOf(TimeoutError);
    }
  });

  test("a delivery timeout reports the last error", async () => {
    await using w = await setUp({ deliveryTimeoutMs: 100_000 });
    w.cluster.onProduce = ({ requestNumber }) => {
      if (requestNumber === 2) w.passTime(100_000); // so that the first error has arrived
      return { error: "NOT_ENOUGH_REPLICAS" };
    };
    const error = await w.producer.send("t", { value: "x" }).catch((e: unknown) => e);
    expect(error).toBeInstanceOf(TimeoutError);
    expect(error).toMatchObject({ retriable: true, cause: { code: "NOT_ENOUGH_REPLICAS" } });
    expect(String(error)).toContain("last error: fake NOT_ENOUGH_REPLICAS");
  });

  test("a retried send finds a partition that was just added", async () => {
    await using w = await setUp();
    await w.producer.send("t", { value: "x" });
    const partition = w.cluster.topics.get("t")?.partitions.length ?? 0;
    const send = (): Promise<unknown> => w.producer.send("t", { value: "y", partition });
    w.cluster.addPartition("t");
    await expect(send()).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      retriable: true,
    });
    await expect.poll(() => send().catch(() => null)).toMatchObject({ partition, offset: 0 });
  });

  test("an invalid record is rejected before it is sent", async () => {
    await using w = await setUp();
    const wrong = { value: 7 } as unknown as { value: string };
    await expect(w.producer.send("t", wrong)).rejects.toThrow("value is of type number");
    await expect(w.producer.send("t", { value: "x", timestampMs: 0.5 })).rejects.toMatchObject({
      code: "INVALID_TIMESTAMP",
    });
    const typed = { name: "t", key: string, value: json() } as const;
    const loop: { self?: unknown } = {};
    loop.self = loop;
    const refused = w.producer.send(typed, { value: loop });
    await expect(refused).rejects.toBeInstanceOf(SerializationError);
    await expect(refused).rejects.toMatchObject({ topic: "t" });
    expect(w.producer.bufferedBytes).toBe(0);
  });
});

describe("back pressure", () => {
  test("sends wait while the buffer is full, and keep their order", async () => {
    await using w = await setUp({ bufferBytes: 2_000, batchBytes: 500 });
    const held = Promise.withResolvers<void>();
    w.cluster.onProduce = () => held.promise.then(() => "append" as const);
    const values = numbers(100).map((value) => value.padStart(100, "0"));
    const sent = values.map((value) => w.producer.send("t", { value }));
    await expect.poll(() => w.cluster.broker(0).requestCount).toBe(1);
    expect(w.producer.bufferedBytes).toBeLessThan(2_200);
    expect(w.producer.enqueue("t", { value: "x" }, () => {})).toBe(false);
    held.resolve();
    await Promise.all(sent);
    expect(w.cluster.log("t").values()).toEqual(values);
    expect(w.producer.bufferedBytes).toBe(0);
  });

  test("abort ends the wait for buffer space", async () => {
    await using w = await setUp({ bufferBytes: 200 });
    w.cluster.onProduce = () => "ignore";
    await w.producer.ready("t");
    void w.producer.send("t", { value: "x".repeat(300) }).catch(() => {});
    const abort = new AbortController();
    const waiting = w.producer.send("t", { value: "y" }, { signal: abort.signal });
    abort.abort(new Error("enough"));
    await expect(waiting).rejects.toThrow("enough");
  });

  test("a throttled producer sends nothing, and a delivery timeout names the quota", async () => {
    await using w = await setUp({ deliveryTimeoutMs: 10_000 });
    w.cluster.broker(0).listener.isSordini = false;
    w.cluster.produceThrottleMs = 60_000;
    await w.producer.send("t", { value: "a" });
    const sent = w.producer.send("t", { value: "b" });
    await new Promise(setImmediate); // The sender finds the connection throttled.
    w.passTime(10_000);
    await expect(sent).rejects.toMatchObject({ cause: { code: "THROTTLING_QUOTA_EXCEEDED" } });
    expect(w.cluster.broker(0).requestCount).toBe(1);
  });

  test("a partition that waits for its followers does not block the others", async () => {
    await using w = await setUp({}, 4);
    w.cluster.onProduce = ({ partition, timeoutMs }) => {
      if (partition !== 0) return "append";
      return timeoutMs <= 1_000 ? { error: "REQUEST_TIMED_OUT" } : "ignore";
    };
    void w.producer.send("t", { value: "stuck", partition: 0 }).catch(() => {});
    await w.producer.send("t", { value: "a", partition: 3 });
    await expect.poll(() => w.cluster.broker(0).requestCount).toBe(2);
    await w.producer.send("t", { value: "b", partition: 3 });
    expect(w.cluster.broker(0).requestCount).toBe(3);
  });
});

describe("low-overhead sends", () => {
  test("enqueue calls back in order, without a promise", async () => {
    await using w = await setUp();
    expect(w.producer.enqueue("t", { value: "too early" }, () => {})).toBe(false);
    await w.producer.ready("t");
    const results: RecordMetadata[] = [];
    for (const value of numbers(10)) {
      w.producer.enqueue("t", { value }, (error, metadata) => {
        expect(error).toBeNull();
        results.push(metadata);
      });
    }
    await w.producer.flush();
    expect(results.map(({ offset }) => offset)).toEqual(numbers(10).map(Number));
  });

  test("acks 0 resolves without an offset", async () => {
    await using w = await setUp({ acks: 0 });
    expect(await w.producer.send("t", { value: "x" })).toEqual({
      topic: "t",
      partition: 0,
      offset: -1,
    });
    await expect.poll(() => w.cluster.log("t").values()).toEqual(["x"]);
  });

  test("a delivery is awaited like any promise", async () => {
    await using w = await setUp();
    const { producer, cluster } = w;
    await producer.ready("t");
    let finished = 0;
    const sent = producer.send("t", { value: "x" }).finally(() => finished++);
    expect(await sent).toMatchObject({ offset: 0 });
    cluster.onProduce = () => ({ error: "INVALID_RECORD" });
    expect(await producer.send("t", { value: "y" }).catch((error: Error) => error)).toMatchObject({
      code: "INVALID_RECORD",
    });
    expect(finished).toBe(1);
  });
});

describe("close", () => {
  test("close delivers what is buffered", async () => {
    await using w = await setUp({ lingerMs: 60_000 });
    const sent = w.producer.send("t", { value: "x" });
    await w.producer.close();
    expect(await sent).toMatchObject({ offset: 0 });
    await expect(w.producer.send("t", { value: "y" })).rejects.toMatchObject({
      code: "CLIENT_CLOSED",
    });
    expect(() => w.producer.enqueue("t", { value: "y" }, () => {})).toThrow("closed");
  });

  test("fails records that are not delivered within the timeout", async () => {
    await using w = await setUp();
    w.cluster.onProduce = () => "ignore";
    const sent = w.producer.send("t", { value: "x" });
    const [outcome] = await Promise.allSettled([sent, w.producer.close({ timeoutMs: 50 })]);
    expect(outcome).toMatchObject({ status: "rejected", reason: { code: "CLIENT_CLOSED" } });
  });
});

describe("a send that waits for metadata or buffer space", () => {
  const of = (values: readonly string[]) => values.map((value) => ({ value: value.padEnd(100) }));
  const offsets = (results: readonly RecordMetadata[]) => results.map(({ offset }) => offset);

  test.each([{}, { bufferBytes: 300, batchBytes: 200 }])("keeps its order: %o", async (options) => {
    await using w = await setUp(options);
    const sent = await Promise.all([
      w.producer.sendMany("t", of(numbers(6))),
      w.producer.send("t", { value: "6" }),
      w.producer.sendMany("t", of(numbers(3, 7))),
    ]);
    expect(offsets(sent.flat())).toEqual(numbers(10).map(Number));
  });

  test.each(["flush", "close"] as const)("is waited for by %s", async (ending) => {
    await using w = await setUp({ bufferBytes: 300, batchBytes: 200 });
    const sent = w.producer.sendMany("t", of(numbers(6)));
    await w.producer[ending]();
    expect(w.cluster.log("t").values()).toHaveLength(6);
    expect(await sent).toHaveLength(6);
  });

  test("is unaffected if the caller reuses its buffers", async () => {
    await using w = await setUp();
    const value = Buffer.alloc(1);
    const sent: Promise<unknown>[] = ["a", "b"].map((letter) => {
      value.write(letter);
      return w.producer.send("t", { value });
    });
    const records = [{ value: "c" }, { value: "d" }];
    sent.push(w.producer.sendMany("t", records));
    records.length = 0;
    await Promise.all(sent);
    expect(w.cluster.log("t").values()).toEqual(["a", "b", "c", "d"]);
  });

  test("does not starve other topics, however many records it has", async () => {
    await using w = await setUp({ bufferBytes: 300, batchBytes: 200 });
    w.cluster.createTopic("other", 1);
    const source = { isOn: true };
    function* whileWanted() {
      for (let count = 0; source.isOn && count < 2_000; count++) yield* of(["x"]);
    }
    const many = w.producer.sendMany("t", whileWanted());
    await w.producer.send("other", { value: "1" });
    await w.producer.send("other", { value: "2" });
    source.isOn = false;
    expect((await many).length).toBeLessThan(2_000);
  });

  test("does not refill a queue that is failing its batches", async () => {
    await using w = await setUp({ bufferBytes: 300, batchBytes: 200, topicTimeoutMs: 0 });
    await w.producer.ready("t");
    w.cluster.deleteTopic("t");
    let [inTick, inTickMax] = [0, 0];
    function* counted() {
      for (let count = 0; count < 30; count++) {
        if (inTick === 0) setImmediate(() => (inTick = 0));
        inTickMax = Math.max(inTickMax, ++inTick);
        yield* of(["x"]);
      }
    }
    await expect(w.producer.sendMany("t", counted())).rejects.toMatchObject({ topic: "t" });
    expect(inTickMax).toBeLessThan(10);
  });

  test("resolves immediately if it has no records", async () => {
    await using w = await setUp();
    expect(await w.producer.sendMany("missing", [])).toEqual([]);
  });

  test("closes its iterable on abort and unblocks the next send", async () => {
    await using w = await setUp({ bufferBytes: 300, batchBytes: 200 });
    const abort = new AbortController();
    let isClosed = false;
    function* endless() {
      try {
        for (let count = 0; ; count++) {
          if (count === 10) abort.abort(new Error("enough"));
          yield* of(["x"]);
        }
      } finally {
        isClosed = true;
      }
    }
    const many = w.producer.sendMany("t", endless(), { signal: abort.signal });
    const next = w.producer.send("t", { value: "next" });
    await expect(many).rejects.toThrow("enough");
    expect([(await next).offset, isClosed]).toEqual([10, true]);
  });
});
