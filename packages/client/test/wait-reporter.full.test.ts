import { connect, createServer } from "node:net";
import { describe, expect, test } from "vitest";
import { Client } from "../src/index.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";
import { type Waiting, waitLogger } from "./fake/wait-logger.ts";

/**
 * A port that refuses connections and cannot be reassigned during the tests, because it is the
 * client end of an open connection.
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

interface Fixture extends AsyncDisposable {
  readonly cluster: FakeCluster;
  readonly client: Client;
  readonly reports: Waiting[];
  readonly reported: Promise<Waiting>;
}

async function setUp(): Promise<Fixture> {
  const cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  const reports: Waiting[] = [];
  const { promise: reported, resolve } = Promise.withResolvers<Waiting>();
  const logger = waitLogger((waiting) => {
    reports.push(waiting);
    resolve(waiting);
  });
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs: 3_000, logger });
  return {
    reports,
    reported,
    cluster,
    client,
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

describe.concurrent("while no broker is reachable", () => {
  test("records wait until their deadline, and the wait is reported", async () => {
    const port = closedPort;
    const reports: Waiting[] = [];
    await using client = new Client({
      bootstrap: `127.0.0.1:${port},127.0.0.1:${port}`,
      connectTimeoutMs: 100,
      logger: waitLogger((waiting) => reports.push(waiting)),
    });
    const producer = client.producer({
      deliveryTimeoutMs: 3_000,
    });
    const startMs = performance.now();
    const error = await failureOf(producer.send("t", { value: "x" }));
    expect(performance.now() - startMs).toBeGreaterThanOrEqual(2_999);
    const reason = `127.0.0.1:${port}: connect ECONNREFUSED 127.0.0.1:${port}`;
    expect(error.message).toMatch(/^No broker could be reached within \d+\.\d s\. Tried /);
    expect(error.message).toMatch(new RegExp(`${reason}$`));
    expect(error).toMatchObject({ code: "NETWORK_EXCEPTION", retriable: true });
    expect(reports).toHaveLength(1);
    expect(reports[0]).toMatchObject({ topic: "t", partition: null, partitions: 0 });
    expect(reports[0]?.attempts).toBeGreaterThan(1);
    expect(reports[0]?.reason).toMatch(/^waiting for topic "t" for \d+\.\d s: /);
    expect(reports[0]?.reason).toContain(reason);
  });

  test("each record has its own deadline", async () => {
    const reported = Promise.withResolvers<Waiting>();
    await using client = new Client({
      bootstrap: `127.0.0.1:${closedPort}`,
      logger: waitLogger(reported.resolve),
    });
    const producer = client.producer({ deliveryTimeoutMs: 3_000 });
    const failed: string[] = [];
    const send = async (value: string): Promise<void> => {
      const startMs = performance.now();
      await failureOf(producer.send("t", { value }));
      expect(performance.now() - startMs).toBeGreaterThanOrEqual(2_900);
      failed.push(value);
    };
    // The second record is sent when the first has waited for a second.
    await Promise.all([send("a"), reported.promise.then(() => send("b"))]);
    expect(failed).toEqual(["a", "b"]);
  });

  test.each(["listTopics", "createTopics", "listOffsets"] as const)(
    "%s reports it",
    async (call) => {
      const port = closedPort;
      const reports: Waiting[] = [];
      await using client = new Client({
        bootstrap: `127.0.0.1:${port}`,
        connectTimeoutMs: 100,
        requestTimeoutMs: 3_000,
        logger: waitLogger((waiting) => reports.push(waiting)),
      });
      const admin = client.admin();
      const called = {
        listTopics: () => admin.listTopics(),
        createTopics: () => admin.createTopics([{ name: "t" }]),
        listOffsets: () => admin.listOffsets(["t"], "latest"),
      }[call]();
      const reason = `127.0.0.1:${port}: connect ECONNREFUSED 127.0.0.1:${port}`;
      const error = await failureOf(called);
      expect(error.message).toMatch(/^No broker could be reached within \d+\.\d s\. Tried /);
      expect(error.message).toMatch(new RegExp(`${reason}$`));
      const subject = call === "listOffsets" ? 'topic "t"' : "a broker";
      expect(reports.map((report) => report.reason)).toEqual([
        expect.stringMatching(`^waiting for ${subject} for \\d+\\.\\d s: ${reason}$`),
      ]);
    },
  );

  test("pending calls succeed once the cluster starts", async () => {
    using cluster = await FakeCluster.start(1);
    cluster.createTopic("t", 1);
    cluster.broker(0).close();
    const first = Promise.withResolvers<Waiting>();
    const client = new Client({
      bootstrap: cluster.bootstrap,
      connectTimeoutMs: 100,
      logger: waitLogger(first.resolve),
    });
    const admin = client.admin();
    const consumer = client.consumer({ from: "earliest" });
    const waiting = Promise.all([
      client.producer().send("t", { value: "x" }),
      consumer.subscribe(["t"]).next(),
      admin.listTopics(),
      admin.createTopics([{ name: "u" }]),
    ]);
    expect((await first.promise).reason).toContain("connect ECONNREFUSED");
    await cluster.broker(0).listen();
    const [metadata, record] = await waiting;
    expect(metadata).toMatchObject({ offset: 0 });
    expect(record.done).toBe(false);
    await client.close();
  });

  test("closing a producer fails its waiting records", async () => {
    const client = new Client({ bootstrap: `127.0.0.1:${closedPort}` });
    const producer = client.producer();
    const sent = failureOf(producer.send("t", { value: "x" }));
    await producer.close({ timeoutMs: 50 });
    expect(await sent).toMatchObject({ code: "CLIENT_CLOSED" });
    await client.close();
  });
});

test.concurrent("the client reports that it is waiting for an unknown topic", async () => {
  await using w = await setUp();
  const producer = w.client.producer({
    topicTimeoutMs: 3_000,
  });
  const error = await failureOf(producer.send("ordesr", { value: "x" }));
  expect(error).toMatchObject({ code: "UNKNOWN_TOPIC_OR_PARTITION", topic: "ordesr" });
  expect(w.reports.map(({ reason }) => reason)).toEqual([
    expect.stringMatching(/^waiting for topic "ordesr" for \d+\.\d s: /),
  ]);
});

test.concurrent("the client waits longer for starting brokers than for a topic", async () => {
  await using w = await setUp();
  let isStarting = true;
  w.cluster.onMetadata = () => (isStarting ? "LEADER_NOT_AVAILABLE" : null);
  const producer = w.client.producer({ topicTimeoutMs: 100 });
  const sent = producer.send("t", { value: "x" });
  await new Promise((resolve) => setTimeout(resolve, 500));
  isStarting = false;
  expect(await sent).toMatchObject({ offset: 0 });
});

test.concurrent("an unreachable leader is reported with its connection error", async () => {
  await using w = await setUp();
  const port = closedPort;
  w.cluster.advertisedPorts.set(0, port);
  const { reports } = w;
  const producer = w.client.producer({
    deliveryTimeoutMs: 3_000,
  });
  const sent = producer.send("t", { value: "x" });
  const error = (await sent.catch((e: unknown) => e)) as Error;
  const reason =
    `127.0.0.1:${port}: connect ECONNREFUSED 127.0.0.1:${port}; ` +
    "that broker is either down or advertises an address that this client cannot reach " +
    "(see advertised.listeners)";
  expect(error.message).toMatch(
    /^Not acknowledged within 3000 ms, but possibly stored; last error: /,
  );
  expect(error.message).toContain(reason);
  expect(error).toMatchObject({ cause: { code: "NETWORK_EXCEPTION" } });
  expect(reports).toHaveLength(1);
  expect(reports[0]).toMatchObject({ topic: "t", partition: 0, partitions: 1 });
  expect(reports[0]?.attempts).toBeGreaterThan(1);
  expect(reports[0]?.reason).toMatch(/^waiting for t-0 for \d+\.\d s: /);
  expect(reports[0]?.reason).toContain(reason);
});

test.concurrent.each([0, "earliest"] as const)("a read from %j reports it too", async (from) => {
  await using w = await setUp();
  const port = closedPort;
  w.cluster.advertisedPorts.set(0, port);
  const consumer = w.client.consumer({ from });
  const next = consumer.subscribe(["t"]).next();
  const { reason: message } = await w.reported;
  expect(message).toContain(`connect ECONNREFUSED 127.0.0.1:${port}`);
  expect(message).toContain("that broker is either down or advertises");
  await consumer.close();
  expect((await next).done).toBe(true);
});

test.concurrent("the client reports that it is waiting for in-sync replicas", async () => {
  await using w = await setUp();
  w.cluster.onProduce = () => ({ error: "NOT_ENOUGH_REPLICAS" });
  const producer = w.client.producer();
  const sent = producer.send("t", { value: "x" });
  expect(await w.reported).toMatchObject({ code: "NOT_ENOUGH_REPLICAS" });
  w.cluster.onProduce = () => "append";
  expect(await sent).toMatchObject({ offset: 0 });
});

test.concurrent("the client reports that it is waiting for a response", async () => {
  await using w = await setUp();
  w.cluster.onProduce = () => "ignore";
  const producer = w.client.producer({ deliveryTimeoutMs: 3_000 });
  producer.send("t", { value: "x" }).catch(() => {});
  expect((await w.reported).reason).toMatch(/^waiting for t-0 for \d+\.\d s: no response yet$/);
});

test.concurrent("idle and recovered partitions are not reported as waiting", async () => {
  await using w = await setUp();
  const { reports } = w;
  const producer = w.client.producer();
  await producer.send("t", { value: "x" });
  const records = w.client.consumer({ from: "earliest" }).subscribe(["t"]);
  await records.next();
  w.cluster.broker(0).close();
  await new Promise((resolve) => setTimeout(resolve, 300));
  await w.cluster.broker(0).listen();
  const next = records.next();
  await new Promise((resolve) => setTimeout(resolve, 3_500)); // The partition is healthy but idle.
  expect(reports).toEqual([]);
  await producer.send("t", { value: "y" });
  expect((await next).done).toBe(false);
});
