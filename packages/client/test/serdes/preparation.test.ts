import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import {
  Client,
  SerializationError,
  SordiniError,
  string,
  TimeoutError,
  TransactionAbortedError,
} from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";
import { ControlledSerde } from "./support.ts";

let cluster: FakeCluster;
let client: Client;
let control: ControlledSerde;
let topic: { name: string; value: ControlledSerde["serde"] };

beforeEach(async () => {
  cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  client = new Client({ bootstrap: cluster.bootstrap });
  control = new ControlledSerde();
  topic = { name: "t", value: control.serde };
});

afterEach(async () => {
  await client.close({ timeoutMs: 0 });
  cluster.close();
});

const outage = new SordiniError("COORDINATOR_NOT_AVAILABLE", "The registry has no leader");
const record = (text: string) => ({ value: { text } });

function stepsStarted(count: number): Promise<void> {
  return vi.waitFor(() => expect(control.steps.length).toBeGreaterThanOrEqual(count), {
    interval: 2,
    timeout: 10_000,
  });
}

async function stored(name = "t"): Promise<unknown[]> {
  await using reader = new Client({ bootstrap: cluster.bootstrap });
  const consumer = reader.consumer({ from: "earliest", stopAtEnd: true });
  const values = [];
  for await (const { value } of consumer.subscribe({ name, value: string })) values.push(value);
  return values;
}

/** Stores each list as one batch. */
async function store(...batches: string[][]): Promise<void> {
  const producer = client.producer();
  for (const values of batches) {
    await producer.sendMany(
      "t",
      values.map((value) => ({ value })),
    );
  }
}

describe("a producer", () => {
  test("keeps the order of all sends to a topic, and serializes each at once", async () => {
    const producer = client.producer();
    await producer.send("t", { value: "first" });
    control.hold();
    const reused = record("a");
    void producer.send(topic, reused);
    reused.value.text = "changed";
    void producer.send("t", { value: "raw" });
    void producer.sendMany(topic, [record("b"), { value: null }]);
    expect(producer.enqueue("t", { value: "overtaker" }, () => {})).toBe(false);
    await stepsStarted(1);
    const flushed = producer.flush();
    control.release();
    await flushed;
    expect(await stored()).toEqual(["first", "1:a", "raw", "1:b", null]);
    expect(control.steps).toEqual(["framer t value"]);
  });

  test("prepares once for each client, topic and side", async () => {
    cluster.createTopic("u", 1);
    await using other = new Client({ bootstrap: cluster.bootstrap });
    await client.producer().send(topic, record("a"));
    await client.producer().send({ ...topic }, record("b"));
    await other.producer().send(topic, record("c"));
    await client.producer().send({ ...topic, name: "u" }, record("d"));
    await client
      .producer()
      .send({ name: "t", key: control.serde }, { key: { text: "k" }, value: "e" });
    expect(await stored()).toEqual(["1:a", "1:b", "2:c", "e"]);
    expect(await stored("u")).toEqual(["3:d"]);
    expect(control.steps.at(-1)).toBe("framer t key");
  });

  test("accepts enqueue after ready", async () => {
    const producer = client.producer();
    await producer.ready("t");
    expect(producer.enqueue(topic, record("a"), () => {})).toBe(false);
    await producer.ready(topic);
    expect(producer.enqueue(topic, record("a"), () => {})).toBe(true);
  });

  test("retries during an outage, also while its client is closing", async () => {
    control.failure = outage;
    const sent = client.producer().send(topic, record("a"));
    const closed = client.close();
    await stepsStarted(2);
    control.failure = null;
    await closed;
    expect(await sent).toMatchObject({ offset: 0 });
  });

  test("times out if the registry does not respond", async () => {
    await client.producer().ready("t");
    control.hold();
    const sent = client.producer({ deliveryTimeoutMs: 50 }).send(topic, record("a"));
    await expect(sent).rejects.toThrow(TimeoutError);
    await expect(sent).rejects.toThrow("The schema registry was not available within");
  });

  test("fails only the sends that needed a refused schema, and asks again later", async () => {
    const producer = client.producer();
    control.failure = new SordiniError("INCOMPATIBLE_SCHEMA", "Refused");
    const outcomes = await Promise.allSettled([
      producer.send(topic, record("a")),
      producer.send(topic, record("b")),
      producer.send("t", { value: "raw" }),
    ]);
    const refused = { reason: control.failure };
    expect(outcomes).toMatchObject([refused, refused, { value: { offset: 0 } }]);
    expect(control.steps).toHaveLength(1);
    control.failure = null;
    expect(await producer.send(topic, record("c"))).toMatchObject({ offset: 1 });
  });

  test("drops an aborted send, which then no longer blocks the others", async () => {
    const producer = client.producer();
    const aborting = new AbortController();
    control.hold();
    const aborted = producer.send(topic, record("a"), { signal: aborting.signal });
    const raw = producer.send("t", { value: "raw" });
    await stepsStarted(1);
    aborting.abort(new Error("Enough"));
    await expect(aborted).rejects.toThrow("Enough");
    expect(await raw).toMatchObject({ offset: 0 });
  });

  test("fails waiting sends when it is closed", async () => {
    const producer = client.producer();
    control.hold();
    const sent = producer.send(topic, record("a")).catch((error: unknown) => error);
    await stepsStarted(1);
    await producer.close({ timeoutMs: 0 });
    expect(await sent).toMatchObject({ code: "CLIENT_CLOSED" });
  });

  test("drops waiting sends on an abort, and includes them in a commit", async () => {
    const producer = client.producer({ transactionalId: "id" });
    control.hold();
    const aborted = await producer.transaction();
    const dropped = aborted.send(topic, record("dropped"));
    await stepsStarted(1);
    await aborted.abort();
    await expect(dropped).rejects.toThrow(TransactionAbortedError);
    const tx = await producer.transaction();
    await tx.send("t", { value: "raw" });
    void tx.send(topic, record("kept"));
    const committed = tx.commit();
    control.release();
    await committed;
    expect(await stored()).toEqual(["raw", "1:kept"]);
  });
});

describe("a consumer", () => {
  const subscribe = () => client.consumer({ from: "earliest", stopAtEnd: true }).subscribe(topic);

  test("prepares each id once, and blames only the records with a bad id", async () => {
    await store(["1:a", "2:b", "404:c", "bad", "1:d"], ["2:e"]);
    const results = [];
    for await (const consumed of subscribe()) {
      try {
        results.push(consumed.value);
      } catch (error) {
        results.push(error instanceof SerializationError ? error.message : error);
      }
    }
    const unknown = "Cannot deserialize the value of t-0 at offset 2: the id is unknown";
    const bad = "Cannot deserialize the value of t-0 at offset 3: it has no id";
    expect(results).toEqual(["a", "b", unknown, bad, "d", "e"]);
    expect(control.steps).toEqual(["decoder 1", "decoder 2", "decoder 404"]);
  });

  test("holds a batch back during an outage", async () => {
    await store(["1:a"], ["1:b"]);
    control.failure = outage;
    const records = subscribe();
    const both = Promise.all([records.next(), records.next()]);
    await stepsStarted(3);
    control.failure = null;
    expect((await both).map(({ value }) => value.value)).toEqual(["a", "b"]);
  });

  test("delivers other partitions while one waits for a schema", async () => {
    cluster.createTopic("plain", 1);
    await store(["1:a"]);
    control.failure = outage;
    const records = client.consumer({ from: "earliest" }).subscribe([topic, "plain"]);
    const next = records.next();
    await stepsStarted(1);
    await client.producer().send("plain", { value: "b" });
    expect((await next).value.topic).toBe("plain");
    control.failure = null;
    expect((await records.next()).value.value).toBe("a");
  });

  test("ends with an error that is not the record's fault", async () => {
    await store(["1:a"]);
    control.failure = new SordiniError("TOPIC_AUTHORIZATION_FAILED", "Denied");
    await expect(subscribe().next()).rejects.toBe(control.failure);
  });

  test("stops waiting for a schema after a seek", async () => {
    await store(["1:a"], ["2:b"], ["1:c"]);
    const consumer = client.consumer({ from: "earliest" });
    const records = consumer.subscribe(topic);
    await records.next();
    control.hold();
    const next = records.next();
    await stepsStarted(2);
    expect(consumer.position({ topic: "t", partition: 0 })).toBe(1);
    await consumer.seek({ topic: "t", partition: 0, to: 2 });
    expect((await next).value).toMatchObject({ offset: 2, value: "c" });
  });

  test("stops waiting for a schema when it is aborted or closed", async () => {
    await store(["1:a"]);
    control.hold();
    const aborting = new AbortController();
    const { signal } = aborting;
    const aborted = client.consumer({ from: "earliest" }).subscribe(topic, { signal }).next();
    await stepsStarted(1);
    aborting.abort(new Error("Enough"));
    await expect(aborted).rejects.toThrow("Enough");
    await using other = new Client({ bootstrap: cluster.bootstrap });
    const closed = other.consumer({ from: "earliest" }).subscribe(topic).next();
    await stepsStarted(2);
    await other.close();
    expect(await closed).toMatchObject({ done: true });
  });

  test("decodes a batch with more ids than the client keeps", async () => {
    await store(Array.from({ length: 1_200 }, (_, index) => `${1_000 + index}:a`));
    let text = "";
    for await (const { value } of subscribe()) text += value;
    expect(text).toBe("a".repeat(1_200));
  });
});
