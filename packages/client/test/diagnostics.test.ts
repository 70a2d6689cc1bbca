import { AsyncLocalStorage } from "node:async_hooks";
import { tracingChannel } from "node:diagnostics_channel";
import { expect, test } from "vitest";
import {
  Client,
  type ClientLogger,
  type ConsumedRecord,
  type SendEvent,
  deadLetterOf,
} from "../src/index.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

async function setUp(logger?: ClientLogger) {
  const cluster = await FakeCluster.start(3);
  cluster.createTopic("t", 1);
  cluster.moveLeader("t", 0, 1);
  const client = new Client({ bootstrap: cluster.bootstrap, logger });
  return {
    cluster,
    client,
    producer: client.producer(),
    async read() {
      const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
      const records: ConsumedRecord[] = [];
      for await (const record of consumer.subscribe("t")) records.push(record);
      return records;
    },
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

function loggerOf(log: (line: string, fields: object) => void): ClientLogger {
  return {
    debug: (fields, message) => log(`debug ${message}`, fields),
    info: (fields, message) => log(`info ${message}`, fields),
    warn: (fields, message) => log(`warn ${message}`, fields),
  };
}

/** Records the steps of every send, and adds the header `caller` from `storage`. */
function subscribeToSends(storage = new AsyncLocalStorage<string>()) {
  const channel = tracingChannel<SendEvent>("sordini:send");
  const steps = new Map<SendEvent, string[]>();
  const step = (name: string) => (event: SendEvent) => void steps.get(event)?.push(name);
  const subscribers = {
    start(event: SendEvent) {
      steps.set(event, ["start"]);
      event.addedHeaders["caller"] = storage.getStore() ?? "unknown";
    },
    end: step("end"),
    error: step("error"),
    asyncStart: step("asyncStart"),
    asyncEnd: step("asyncEnd"),
  };
  channel.subscribe(subscribers);
  return { steps, [Symbol.dispose]: () => channel.unsubscribe(subscribers) };
}

test("the logger hears of connections and leader changes, but not of each record", async () => {
  const lines: [string, object][] = [];
  await using world = await setUp(loggerOf((line, fields) => lines.push([line, fields])));
  await world.producer.send("t", { value: "a" });
  expect(lines).toContainEqual(["info Connected to a broker", { address: expect.any(String) }]);
  lines.length = 0;
  await world.producer.send("t", { value: "b" });
  expect(lines).toEqual([]);
  world.cluster.moveLeader("t", 0, 2);
  await world.producer.send("t", { value: "c" });
  expect(lines).toContainEqual([
    "debug The leader of a partition changed",
    expect.objectContaining({ topic: "t", partition: 0, previousLeaderId: 1, leaderId: 2 }),
  ]);
});

test("an unreachable broker is logged once, however often it is tried", async () => {
  const lines: string[] = [];
  const logger = loggerOf((line) => lines.push(line));
  const client = new Client({ bootstrap: "127.0.0.1:1", logger });
  const listing = client
    .admin()
    .listTopics()
    .catch((error: unknown) => error);
  await expect
    .poll(() => lines.filter((line) => line.startsWith("debug")).length)
    .toBeGreaterThan(2);
  await client.close();
  await listing;
  expect(lines.filter((line) => line === "warn A broker is unreachable")).toHaveLength(1);
});

test("a logger that throws does not affect delivery", async () => {
  const logger = loggerOf(() => {
    throw new Error("the disk is full");
  });
  await using world = await setUp(logger);
  await world.producer.send("t", { value: "a" });
  world.cluster.moveLeader("t", 0, 2);
  await world.producer.send("t", { value: "b" });
  expect(await world.read()).toHaveLength(2);
});

test("a logger without the required methods is refused", () => {
  const options = { bootstrap: "127.0.0.1:1", logger: { info() {} } as never };
  expect(() => new Client(options)).toThrow("an object has no debug");
});

test("every way to send is traced in the caller's context, and takes added headers", async () => {
  const storage = new AsyncLocalStorage<string>();
  using sends = subscribeToSends(storage);
  await using world = await setUp();
  const { producer } = world;
  const record = { value: "a", headers: { caller: "stale", kept: "yes" } };
  // Both calls wait for the topic's metadata, which the first one requests.
  await Promise.all([
    storage.run("send", () => producer.send("t", record)),
    storage.run("sendMany", () => producer.sendMany("t", [record])),
  ]);
  await new Promise((resolve) =>
    storage.run("enqueue", () => producer.enqueue("t", record, resolve)),
  );

  const stored = (await world.read()).map(({ headers }) => [headers.size, headers.get("caller")]);
  expect(stored).toEqual([
    [2, "send"],
    [2, "sendMany"],
    [2, "enqueue"],
  ]);
  expect([...sends.steps].map(([{ result }, steps]) => [result?.offset, ...steps])).toEqual(
    [0, 1, 2].map((offset) => [offset, "start", "end", "asyncStart", "asyncEnd"]),
  );
});

test("the trace of a refused record ends exactly once, with its error", async () => {
  using sends = subscribeToSends();
  await using world = await setUp();
  const record = { value: "a", partition: 7 };
  await expect(world.producer.send("t", record)).rejects.toThrow("7");
  await expect(world.producer.send("t", record)).rejects.toThrow("7");
  expect(() => world.producer.enqueue("t", record, () => {})).toThrow("7");
  const failed = ["start", "end", "error", "asyncStart", "asyncEnd"];
  expect([...sends.steps.values()]).toEqual([failed, failed, failed]);
});

test("an unknown record field is refused with a hint, and nothing is stored", async () => {
  await using world = await setUp();
  const { producer } = world;
  const record = { value: "a", timestamp: 5 };
  const message = 'Unknown record field "timestamp" (did you mean timestampMs?)';
  await expect(producer.send("t", record)).rejects.toThrow(message);
  await expect(producer.sendMany("t", [record])).rejects.toThrow(message);
  expect(() => producer.enqueue("t", record, () => {})).toThrow(message);
  const addressed = { value: "a", topic: "other" };
  await expect(producer.send("t", addressed)).rejects.toThrow('Unknown record field "topic"');
  expect(await world.read()).toEqual([]);
});

test("a binary header is not read as text, and an error with half an emoji is sent", async () => {
  await using world = await setUp();
  await world.producer.send("t", { value: "a", headers: { id: Uint8Array.of(200) } });
  for (const record of await world.read()) {
    expect(() => record.headers.get("id")).toThrow("not valid UTF-8");
    expect(JSON.stringify(record.headers)).toContain('"valueBase64":"yA=="');
    await world.producer.send(
      "t",
      deadLetterOf(record, { group: "g", error: new Error("\ud83d") }),
    );
  }
  expect(await world.read()).toHaveLength(2);
});

test("a consumed record can be forwarded as it is, or with a changed field", async () => {
  await using world = await setUp();
  await world.producer.send("t", { value: "a", timestampMs: 5, headers: { source: "web" } });
  for (const record of await world.read()) {
    await world.producer.sendMany("t", [record, { ...record, value: "b" }]);
  }
  const stored = (await world.read()).map((each) => [each.timestampMs, each.headers.get("source")]);
  expect(stored).toEqual(Array.from({ length: 3 }, () => [5, "web"]));
});
