import { getEventListeners } from "node:events";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type ClientApi, TimeoutError } from "../../src/index.ts";
import { idleProducersMax, producerOptionSetsMax, stalledTopicMs } from "../../src/limits.ts";
import { type ClientWithClock, clientWithClock } from "../fake/client-with-clock.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

let cluster: FakeCluster;
let client: ClientApi;
let time: ClientWithClock;

beforeEach(async () => {
  cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  time = clientWithClock({ bootstrap: cluster.bootstrap });
  client = time.client;
});

afterEach(async () => {
  await client.close({ timeoutMs: 0 });
  cluster.close();
});

const requests = (count: number) => expect.poll(() => cluster.broker(0).requestCount).toBe(count);
const errorOf = (sent: Promise<unknown>) =>
  sent.then(
    () => null,
    (error: unknown) => error,
  );

/** Delays the responses to Produce until the returned function is called. */
function hold(): () => void {
  const held = Promise.withResolvers<void>();
  cluster.onProduce = () => held.promise.then(() => "append" as const);
  return held.resolve;
}

describe("producers with equal options", () => {
  test("share batches and a producer id, and keep their order and partitioners", async () => {
    cluster.createTopic("u", 2);
    const send = async (i: number) => {
      await using producer = client.producer({ partitioner: () => i % 2 });
      return await producer.send("u", { value: String(i) });
    };
    await Promise.all([0, 1, 2, 3].map(send));
    await send(4);
    expect(cluster.log("u").values()).toEqual(["0", "2", "4"]);
    expect([cluster.log("u").batches.length, cluster.nextProducerId]).toEqual([2, 1]);
  });

  test("keep their order while many other sets of options are used", async () => {
    const create = () => client.producer({ lingerMs: 10_000 });
    const first = create();
    const sent = [first.send("t", { value: "a" })];
    for (let i = 0; i < producerOptionSetsMax; i++) client.producer({ lingerMs: i });
    const second = create();
    sent.push(second.send("t", { value: "b" }));
    await second.flush();
    await Promise.all([first.flush(), ...sent]);
    expect(cluster.log("t").values()).toEqual(["a", "b"]);
  });

  test("flush and close only their own records, even in a shared batch", async () => {
    const create = () => client.producer({ bufferBytes: 200 });
    const [closing, other] = [create(), create()];
    const release = hold();
    const sent = [
      closing.send("t", { value: "a" }),
      other.send("t", { key: "k".repeat(200), value: "b" }),
      closing.send("t", { value: "waiting" }),
      other.send("t", { value: "c" }),
    ].map(errorOf);
    await requests(1);
    await create().flush();
    await closing.close({ timeoutMs: 0 });
    expect([closing.bufferedBytes, other.bufferedBytes > 200]).toEqual([0, true]);
    release();
    const closed = { code: "CLIENT_CLOSED" };
    expect(await Promise.all(sent)).toMatchObject([closed, null, closed, null]);
    expect(cluster.log("t").values()).toEqual(["a", "b", "c"]);
  });

  test("do not reuse the sequence number of a record that was abandoned", async () => {
    await client.producer().send("t", { value: "a" });
    const release = hold();
    const closing = client.producer();
    void errorOf(closing.send("t", { value: "abandoned" }));
    await requests(2);
    await closing.close({ timeoutMs: 0 });
    release();
    await client.producer().send("t", { value: "b" });
    expect(cluster.log("t").values()).toEqual(["a", "abandoned", "b"]);
  });
});

test("an idle producer gives up its connection to newer ones, and resumes later", async () => {
  const first = client.producer();
  await first.send("t", { value: "x" });
  const { sockets } = cluster.broker(0).listener;
  const socketsMax = sockets.size + idleProducersMax + 2;
  for (let i = 0; i < 40; i++) {
    await client.producer({ deliveryTimeoutMs: 60_000 + i }).send("t", { value: "x" });
  }
  await expect.poll(() => sockets.size).toBeLessThanOrEqual(socketsMax);
  const { nextProducerId } = cluster;
  expect(await first.send("t", { value: "x" })).toMatchObject({ offset: 41 });
  expect(cluster.nextProducerId).toBe(nextProducerId);
});

test("idle handles are closed with their client", async () => {
  const producer = client.producer();
  const transactional = client.producer({ transactionalId: "id" });
  const queue = client.queue("t", { group: "g" });
  const consumer = client.consumer({ group: "g" });
  await client.close();
  const calls = [
    producer.send("t", { value: "x" }),
    transactional.transaction(),
    queue.add({ value: "x" }, { delayMs: 1 }),
    queue.run(() => {}),
    consumer.run("t", () => {}),
  ];
  const errors = await Promise.all(calls.map(errorOf));
  expect(errors).toMatchObject(calls.map(() => ({ code: "CLIENT_CLOSED" })));
});

test("sends with the same signal share one listener, and remove it", async () => {
  const { signal } = new AbortController();
  const sent = ["a", "b"].map((value) => client.producer().send("t", { value }, { signal }));
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  await Promise.all(sent);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

describe("the deadline of a send", () => {
  test("includes the wait for buffer space", async () => {
    const producer = client.producer({ bufferBytes: 1, deliveryTimeoutMs: 60_000 });
    await producer.send("t", { value: "before" });
    cluster.close();
    const calls = [
      producer.send("t", { value: "buffered" }),
      producer.sendMany("t", [{ value: "a" }, { value: "b" }]),
      producer.send("t", { value: "waiting" }),
      producer.ready("t"),
    ].map(errorOf);
    time.passTime(61_000);
    const errors = await Promise.race([Promise.all(calls), new Promise(setImmediate)]);
    expect(errors).toEqual(calls.map(() => expect.any(TimeoutError)));
  });

  test("is not that of a much older record", async () => {
    const producer = client.producer({ deliveryTimeoutMs: 60_000 });
    await producer.ready("t");
    const old = errorOf(producer.send("t", { value: "old" }));
    time.passTime(50_000);
    const recent = producer.send("t", { value: "recent" });
    time.passTime(11_000);
    expect(await old).toBeInstanceOf(TimeoutError);
    expect(await recent).toMatchObject({ offset: 0 });
  });

  test("leaves time to retry after a freeze in which the connection was dropped", async () => {
    cluster.onProduce = ({ requestNumber }) => (requestNumber === 1 ? "ignore" : "append");
    const sent = client.producer({ deliveryTimeoutMs: 20_000 }).send("t", { value: "a" });
    await requests(1);
    time.advanceClock(600_000);
    time.passTime(5_000);
    expect(await sent).toMatchObject({ offset: 0 });
  });

  test("leaves a large request the time to cross a link of 20 kB/s", async () => {
    const release = hold();
    const producer = client.producer();
    const sent = producer.send("t", { value: "x".repeat(900_000) });
    await requests(1);
    time.passTime(45_000);
    release();
    await sent;
    await producer.send("t", { value: "next" });
    expect(cluster.broker(0).requestCount).toBe(2);
  });

  test("is met by a slow first attempt after the second has begun", async () => {
    const release = hold();
    const sent = client.producer().send("t", { value: "a" });
    await requests(1);
    cluster.onProduce = () => "ignore";
    time.passTime(6_000);
    await requests(2);
    release();
    expect(await sent).toMatchObject({ offset: 0 });
    expect(cluster.log("t").values()).toEqual(["a"]);
  });

  test("does not end a sendMany that makes progress", async () => {
    cluster.onProduce = () => {
      time.passTime(2_000);
      return "append";
    };
    const producer = client.producer({ bufferBytes: 1, deliveryTimeoutMs: 20_000 });
    const records = Array.from({ length: 20 }, () => ({ value: "x" }));
    expect(await producer.sendMany("t", records)).toHaveLength(20);
  });

  test("also applies to a delayed job", async () => {
    cluster.close();
    const queue = client.queue("t", { group: "g", producer: { deliveryTimeoutMs: 20 } });
    await expect(queue.add({ value: "x" }, { delayMs: 1 })).rejects.toThrow("within 20 ms");
  });
});

test("a burst may exceed the memory limit, but a stalled topic refuses more", async () => {
  const producer = client.producer({ bufferBytes: 1 });
  hold();
  const value = "x".repeat(1 << 20);
  const onFailed = vi.fn<() => void>();
  for (let i = 0; i < 40; i++) producer.send("t", { value }).catch(onFailed);
  await requests(1);
  time.passTime(stalledTopicMs + 500);
  const refused = { code: "THROTTLING_QUOTA_EXCEEDED", retriable: true };
  await expect(producer.send("t", { value })).rejects.toMatchObject(refused);
  await expect(producer.sendMany("t", [{ value }])).rejects.toMatchObject(refused);
  expect(onFailed).not.toHaveBeenCalled();
});
