import { connect, createServer } from "node:net";
import { describe, expect, test } from "vitest";
import { Client, type Waiting } from "../src/index.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";
import { leapingClient } from "./fake/leaping-client.ts";

/**
 * A port that nobody listens on, and nobody else is given while the tests run: the other end of a
 * connection has it.
 */
const closedPort = await new Promise<number>((resolve) => {
  const server = createServer(({ remotePort }) => resolve(remotePort as number));
  server.listen(0, "127.0.0.1", () => {
    const { port } = server.address() as { port: number };
    connect(port, "127.0.0.1").unref();
  });
  server.unref();
});

async function failureOf(promise: Promise<unknown>): Promise<Error> {
  return promise.then(
    () => expect.fail("it did not fail"),
    (error: Error) => error,
  );
}

interface World extends AsyncDisposable {
  readonly cluster: FakeCluster;
  readonly client: Client;
}

async function world(): Promise<World> {
  const cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs: 3_000 });
  return {
    cluster,
    client,
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

describe.concurrent("while no broker answers", () => {
  test("records wait until their deadline, and it is told what for", async () => {
    const port = closedPort;
    const heard: Waiting[] = [];
    await using client = new Client({
      bootstrap: `127.0.0.1:${port},127.0.0.1:${port}`,
      connectTimeoutMs: 100,
    });
    const producer = client.producer({
      deliveryTimeoutMs: 3_000,
      onWaiting: (waiting) => heard.push(waiting),
    });
    const startMs = performance.now();
    const error = await failureOf(producer.send("t", { value: "x" }));
    expect(performance.now() - startMs).toBeGreaterThanOrEqual(2_999);
    const why = `127.0.0.1:${port}: connect ECONNREFUSED 127.0.0.1:${port}`;
    expect(error.message).toMatch(/^no broker could be reached within \d+\.\d s\. Tried /);
    expect(error.message).toMatch(new RegExp(`${why}$`));
    expect(error).toMatchObject({ code: "NETWORK_EXCEPTION", retriable: true });
    expect(heard).toHaveLength(1);
    expect(heard[0]).toMatchObject({ topic: "t", partition: null, partitions: 0 });
    expect(heard[0]?.attempts).toBeGreaterThan(1);
    expect(heard[0]?.message).toMatch(/^waiting for topic "t" for \d+\.\d s: /);
    expect(heard[0]?.message).toContain(why);
  });

  test("each record has its own deadline", async () => {
    const { client, leap } = leapingClient({ bootstrap: `127.0.0.1:${closedPort}` });
    const producer = client.producer({ deliveryTimeoutMs: 600_000 });
    const failed: string[] = [];
    const send = (value: string): Promise<unknown> =>
      producer.send("t", { value }).catch(() => failed.push(value));
    const first = send("a");
    leap(400_000);
    const second = send("b");
    leap(300_000);
    await first;
    expect(failed).toEqual(["a"]);
    leap(400_000);
    await second;
    expect(failed).toEqual(["a", "b"]);
    await client.close();
  });

  test.each(["listTopics", "createTopics", "listOffsets"] as const)("%s tells it", async (call) => {
    const port = closedPort;
    const heard: Waiting[] = [];
    await using client = new Client({
      bootstrap: `127.0.0.1:${port}`,
      connectTimeoutMs: 100,
      requestTimeoutMs: 3_000,
      onWaiting: (waiting) => heard.push(waiting),
    });
    const admin = client.admin();
    const called = {
      listTopics: () => admin.listTopics(),
      createTopics: () => admin.createTopics([{ name: "t" }]),
      listOffsets: () => admin.listOffsets(["t"], "latest"),
    }[call]();
    const why = `127.0.0.1:${port}: connect ECONNREFUSED 127.0.0.1:${port}`;
    const error = await failureOf(called);
    expect(error.message).toMatch(/^no broker could be reached within \d+\.\d s\. Tried /);
    expect(error.message).toMatch(new RegExp(`${why}$`));
    const what = call === "listOffsets" ? 'topic "t"' : "a broker";
    expect(heard.map(({ message }) => message)).toEqual([
      expect.stringMatching(`^waiting for ${what} for \\d+\\.\\d s: ${why}$`),
    ]);
  });

  test("a cluster that starts later is found by whoever waits", async () => {
    using cluster = await FakeCluster.start(1);
    cluster.createTopic("t", 1);
    cluster.broker(0).close();
    const client = new Client({ bootstrap: cluster.bootstrap, connectTimeoutMs: 100 });
    const admin = client.admin();
    const heard = Promise.withResolvers<Waiting>();
    const consumer = client.consumer({ from: "earliest", onWaiting: heard.resolve });
    const waiting = Promise.all([
      client.producer().send("t", { value: "x" }),
      consumer.subscribe(["t"]).next(),
      admin.listTopics(),
      admin.createTopics([{ name: "u" }]),
    ]);
    expect((await heard.promise).message).toContain("connect ECONNREFUSED");
    await cluster.broker(0).listen();
    const [place, record] = await waiting;
    expect(place).toMatchObject({ offset: 0 });
    expect(record.done).toBe(false);
    await client.close();
  });

  test("a producer that is closed gives up what waits, and asks no longer", async () => {
    const client = new Client({ bootstrap: `127.0.0.1:${closedPort}` });
    const producer = client.producer();
    const sent = failureOf(producer.send("t", { value: "x" }));
    await producer.close({ timeoutMs: 50 });
    expect(await sent).toMatchObject({ code: "CLIENT_CLOSED" });
    await client.close();
  });
});

test.concurrent("the client reports that it is waiting for an unknown topic", async () => {
  await using w = await world();
  const heard: string[] = [];
  const producer = w.client.producer({
    topicTimeoutMs: 3_000,
    onWaiting: ({ message }) => heard.push(message),
  });
  const error = await failureOf(producer.send("ordesr", { value: "x" }));
  expect(error).toMatchObject({ code: "UNKNOWN_TOPIC_OR_PARTITION", topic: "ordesr" });
  expect(heard).toEqual([expect.stringMatching(/^waiting for topic "ordesr" for \d+\.\d s: /)]);
});

test.concurrent("the client waits longer for starting brokers than for a topic", async () => {
  await using w = await world();
  let isStarting = true;
  w.cluster.onMetadata = () => (isStarting ? "LEADER_NOT_AVAILABLE" : null);
  const producer = w.client.producer({ topicTimeoutMs: 100 });
  const sent = producer.send("t", { value: "x" });
  await new Promise((resolve) => setTimeout(resolve, 500));
  isStarting = false;
  expect(await sent).toMatchObject({ offset: 0 });
});

test.concurrent("an unreachable leader is reported with its connection error", async () => {
  await using w = await world();
  const port = closedPort;
  w.cluster.advertisedPorts.set(0, port);
  const heard: Waiting[] = [];
  const producer = w.client.producer({
    deliveryTimeoutMs: 3_000,
    onWaiting: (waiting) => heard.push(waiting),
  });
  const sent = producer.send("t", { value: "x" });
  const error = (await sent.catch((e: unknown) => e)) as Error;
  const why =
    `127.0.0.1:${port}: connect ECONNREFUSED 127.0.0.1:${port}; ` +
    `the cluster answers at ${w.cluster.bootstrap}, so this broker may be down; ` +
    "if it never could be reached from here, it advertises a wrong address " +
    "(see advertised.listeners)";
  expect(error.message).toMatch(
    /^not acknowledged within 3000 ms after \d+ attempts; last error: /,
  );
  expect(error.message).toContain(why);
  expect(error).toMatchObject({ cause: { code: "NETWORK_EXCEPTION" } });
  expect(heard).toHaveLength(1);
  expect(heard[0]).toMatchObject({ topic: "t", partition: 0, partitions: 1 });
  expect(heard[0]?.attempts).toBeGreaterThan(1);
  expect(heard[0]?.message).toMatch(/^waiting for t-0 for \d+\.\d s: /);
  expect(heard[0]?.message).toContain(why);
});

test.concurrent.each([0, "earliest"] as const)("a read from %j reports it too", async (from) => {
  await using w = await world();
  const port = closedPort;
  w.cluster.advertisedPorts.set(0, port);
  const heard = Promise.withResolvers<Waiting>();
  const consumer = w.client.consumer({ from, onWaiting: heard.resolve });
  const next = consumer.subscribe(["t"]).next();
  const { message } = await heard.promise;
  expect(message).toContain(`connect ECONNREFUSED 127.0.0.1:${port}`);
  expect(message).toContain("this broker may be down; if it never could be reached");
  await consumer.close();
  expect((await next).done).toBe(true);
});

test.concurrent("the client reports that it is waiting for in-sync replicas", async () => {
  await using w = await world();
  w.cluster.onProduce = () => ({ error: "NOT_ENOUGH_REPLICAS" });
  const heard = Promise.withResolvers<Waiting>();
  const producer = w.client.producer({ onWaiting: heard.resolve });
  const sent = producer.send("t", { value: "x" });
  expect(await heard.promise).toMatchObject({ error: { code: "NOT_ENOUGH_REPLICAS" } });
  w.cluster.onProduce = () => "append";
  expect(await sent).toMatchObject({ offset: 0 });
});

test.concurrent("the client reports that it is waiting for a response", async () => {
  await using w = await world();
  w.cluster.onProduce = () => "ignore";
  const heard = Promise.withResolvers<Waiting>();
  const producer = w.client.producer({ onWaiting: heard.resolve, deliveryTimeoutMs: 3_000 });
  producer.send("t", { value: "x" }).catch(() => {});
  expect((await heard.promise).message).toMatch(/^waiting for t-0 for \d+\.\d s: no answer yet$/);
});

test.concurrent("idle and recovered partitions are not reported as waiting", async () => {
  await using w = await world();
  const heard: Waiting[] = [];
  const onWaiting = (waiting: Waiting): unknown => heard.push(waiting);
  const producer = w.client.producer({ onWaiting });
  await producer.send("t", { value: "x" });
  const records = w.client.consumer({ from: "earliest", onWaiting }).subscribe(["t"]);
  await records.next();
  w.cluster.broker(0).close();
  await new Promise((resolve) => setTimeout(resolve, 300));
  await w.cluster.broker(0).listen();
  const next = records.next();
  await new Promise((resolve) => setTimeout(resolve, 3_500)); // it is well, but nothing comes
  expect(heard).toEqual([]);
  await producer.send("t", { value: "y" });
  expect((await next).done).toBe(false);
});
