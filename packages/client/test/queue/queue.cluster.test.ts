import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, describe, expect, expectTypeOf, test, vi } from "vitest";
import { Client, NonRetriableError, partitionOfKey, redrive, RetryAfter } from "../../src/index.ts";
import { createQueue, deadLetters, deadLetterTopicOf, lacksQueues, numbered } from "./support.ts";

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await cluster.close();
});

test("a delay or a transaction is refused where it would have no effect", async () => {
  const job = { value: "x" };
  await using producer = client.producer();
  await expect(producer.send("t", job, { delayMs: 5 } as never)).rejects.toThrow(/queue.add/);
  const at = new Date();
  await expect(producer.sendMany("t", [job], { at } as never)).rejects.toThrow(/queue.add/);
  const options = { group: "g", producer: { transactionalId: "a" } };
  expect(() => client.queue("t", options as never)).toThrow(/tx.send/);
});

test("invalid options are refused", async () => {
  expect(client.queue("t").group).toBe("t.queue");
  expect(() => client.queue("t", { group: "" })).toThrow(/group/);
  expect(() => client.queue(5 as never, { group: "g" })).toThrow(/topic/);
  expect(() => new RetryAfter(-1)).toThrow(/delayMs/);
  expect(() => new RetryAfter(1, { pause: 5 as never })).toThrow(/pause must be true or false/);
  const jobs = client.queue("t", { group: "g" });
  const job = { value: "x" };
  await expect(jobs.add("email" as never, { to: "a" } as never)).rejects.toThrow(/no name/);
  await expect(jobs.add(job, { delay: 5 } as never)).rejects.toThrow(/delayMs/);
  await expect(jobs.add(job, { deduplicateMs: 1 })).rejects.toThrow(/requires an id/);
  await expect(jobs.add(job, { delayMs: 1, at: new Date() })).rejects.toThrow(/not both/);
  await expect(jobs.add(job, { at: new Date("never") })).rejects.toThrow(/valid Date/);
  await expect(jobs.run(() => {}, { retry: { attempts: Infinity } })).rejects.toThrow(/1000/);
  const rateLimit = { max: 10, duration: 1_000 } as never;
  await expect(jobs.run(() => {}, { rateLimit })).rejects.toThrow(/durationMs/);
  const totalRateLimit = { max: 0, durationMs: 1_000 };
  await expect(jobs.run(() => {}, { totalRateLimit })).rejects.toThrow(/max/);
  await jobs.close();
  await expect(jobs.add(job)).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
});

test("a redrive understands the dead letters of Kafka's brokers", async () => {
  const [origin, letters] = [await createQueue(client, 2), await createQueue(client)];
  const headers = { "__dlq.errors.topic": origin.name, "__dlq.errors.partition": "1" };
  await client.producer().send(letters.topic, { value: 7, headers });
  await redrive(client, { topic: letters.name, allowedTopics: [origin.name], allGroups: true });
  await using consumer = client.consumer({ from: "earliest" });
  const { value } = await consumer.subscribe(origin.topic)[Symbol.asyncIterator]().next();
  expect(value).toMatchObject({ partition: 1, value: 7, headers: { size: 0 } });
});

test.skipIf(isKafka)(
  "a job that is sent on keeps neither its id nor a wrong partition",
  async () => {
    const [first, next] = [await createQueue(client, 4), await createQueue(client, 4)];
    const own = (partitionOfKey("k", 4) + 1) % 4;
    const key = ["a", "b", "c"].find((each) => partitionOfKey(each, 4) !== own) as string;
    // This client has never seen the second topic when it adds the first job to it.
    await using worker = new Client({ bootstrap: cluster.bootstrap });
    const [source, target] = [first.open(worker), next.open(worker)];
    await source.add({ key: "k", value: 0, partition: own }, { id: "first" });
    void source.run(async (job) => {
      await Promise.all([
        target.add({ ...job, value: 1 }, { delayMs: 1 }),
        target.add({ ...job, key, value: 2 }, { delayMs: 1 }),
      ]);
      await target.add({ ...job, key, value: 3 });
      await worker.producer().send(next.topic, { ...job, value: 4 });
      await worker.producer().send(next.topic, { key, value: 5, headers: job.headers });
    });
    const seen: Record<number, unknown> = {};
    void target.run(
      ({ value, partition, id }) => void (seen[value] = id === "first" ? id : partition),
    );
    const hashed = partitionOfKey(key, 4);
    const expected = { 1: own, 2: hashed, 3: hashed, 4: own, 5: hashed };
    await expect.poll(() => seen, { timeout: 20_000 }).toEqual(expected);
  },
);

test.runIf(lacksQueues)("an old Kafka is refused", async () => {
  await using jobs = (await createQueue(client)).open();
  await expect(jobs.run(() => {})).rejects.toThrow(/Kafka 4.2/);
});

describe.skipIf(lacksQueues)("a queue", () => {
  test("runs each committed job once, including those from before its start", async () => {
    const { name, topic, open } = await createQueue(client, 2);
    await using producer = client.producer({ transactionalId: name, compression: "gzip" });
    const aborted = await producer.transaction();
    await aborted.sendMany(topic, numbered(4, 2));
    await aborted.abort();
    const committed = await producer.transaction();
    await committed.sendMany(topic, numbered(50, 2));
    await committed.commit();
    const jobs = open();
    await jobs.add({ value: 50 });
    const seen: number[] = [];
    const traced = vi.fn<() => void>();
    subscribe("tracing:sordini:process:asyncEnd", traced);
    const running = jobs.run(
      ({ value }) => {
        expectTypeOf(value).toEqualTypeOf<number>();
        seen.push(value ?? -1);
      },
      { concurrency: 7 },
    );
    await expect.poll(() => seen.length).toBe(51);
    await expect.poll(() => jobs.counts()).toMatchObject({ ready: 0, active: 0, dead: 0 });
    await Promise.all([jobs.close(), running]);
    unsubscribe("tracing:sordini:process:asyncEnd", traced);
    expect(seen.toSorted((a, b) => a - b)).toEqual(numbered(51).map(({ value }) => value));
    expect(traced).toHaveBeenCalledTimes(51);
  });

  test("keeps each failed job once with its error, for a redrive", async () => {
    const { name, open } = await createQueue(client);
    await using jobs = open();
    await jobs.addMany([1, 2].map((value) => ({ key: `k${value}`, value })));
    await client.producer().send(name, { key: "k3", value: "{" });
    let isFixed = false;
    const done: unknown[] = [];
    const onError = vi.fn<() => void>();
    void jobs.run(
      (job) => {
        if (isFixed) return done.push(job.key);
        throw job.value === 1 ? new RangeError("again") : new NonRetriableError("never");
      },
      { retry: { attempts: 3, backoffMs: 0 }, onError },
    );
    await expect.poll(() => onError.mock.calls.length).toBe(5);
    await expect.poll(() => jobs.counts()).toMatchObject({ ready: 0, dead: isKafka ? 0 : 3 });
    await expect.poll(() => deadLetters(client, name)).toHaveLength(3);
    const letters = await deadLetters(client, name);
    expect(letters.toSorted((a, b) => String(a.key).localeCompare(String(b.key)))).toMatchObject([
      { key: "k1", value: "1", error: "RangeError", message: "again", attempts: "3" },
      { key: "k2", value: "2", error: "NonRetriableError", message: "never", attempts: "1" },
      { key: "k3", value: "{", error: "SerializationError", attempts: "1" },
    ]);
    const stack = letters.find(({ key }) => key === "k3")?.stack;
    expect(stack).toMatch(/^SerializationError.*\n {4}at .*\nCaused by: SyntaxError/s);
    isFixed = true;
    await redrive(client, { topic: deadLetterTopicOf(name), allowedTopics: [name] });
    await expect.poll(() => done).toHaveLength(3);
  });

  test.each(["signal", "client"])("finishes its job when the %s stops it", async (cause) => {
    const { open } = await createQueue(client);
    await using next = open();
    await next.add({ value: 1 });
    await using own = new Client({ bootstrap: cluster.bootstrap });
    const jobs = open(own);
    const stop = new AbortController();
    const running = jobs.run(
      async () => {
        if (cause === "signal") stop.abort("stopped");
        else void own.close();
        await jobs.add({ value: 2 });
      },
      { signal: stop.signal },
    );
    expect(await running.catch((error: unknown) => error)).toBe(stop.signal.reason);
    const seen: unknown[] = [];
    void next.run(({ value }, { attempt }) => seen.push({ value, attempt }));
    await expect.poll(() => seen).toEqual([{ value: 2, attempt: 1 }]);
  });

  test.skipIf(isKafka)("delays, replaces and cancels jobs, and obeys RetryAfter", async () => {
    await using jobs = (await createQueue(client)).open();
    const { id } = await jobs.add({ value: 1 }, { delayMs: 3_600_000 });
    await jobs.add({ value: 2 }, { id: "a", delayMs: 3_600_000 });
    expect(await jobs.counts()).toMatchObject({ scheduled: 2, ready: 0 });
    expect([await jobs.cancel(id), await jobs.cancel(id)]).toEqual([true, false]);
    let dueMs = Date.now() + 200;
    await jobs.add({ value: 3 }, { id: "a", at: new Date(dueMs) });
    const seen: unknown[] = [];
    void jobs.run(
      ({ value }) => {
        seen.push(Date.now() >= dueMs ? value : "early");
        dueMs = Date.now() + 200;
        if (seen.length === 1) throw new RetryAfter(200);
      },
      { retry: { attempts: 1, backoffMs: 3_600_000 } },
    );
    await expect.poll(() => seen).toEqual([3, 3]);
  });

  test.runIf(isKafka)("refuses delays on Kafka, but retries by default", async () => {
    await using jobs = (await createQueue(client)).open();
    const refusal = /needs a Sordini cluster/;
    await expect(jobs.add({ value: 1 }, { delayMs: 5 })).rejects.toThrow(refusal);
    const retry = { attempts: 2, backoffMs: 5 };
    await expect(jobs.run(() => {}, { retry })).rejects.toThrow(refusal);
    await jobs.add({ value: 1 });
    const running = jobs.run((_, { attempt }) => {
      throw attempt === 1 ? new Error("again") : new RetryAfter(5);
    });
    await expect(running).rejects.toThrow(refusal);
  });
});

test.skipIf(lacksQueues)("a handler can use the client while `close` waits for it", async () => {
  const own = new Client({ bootstrap: cluster.bootstrap });
  const { topic, open } = await createQueue(own);
  await open().add({ value: 0 });
  const offsets: number[] = [];
  await open().run(async () => {
    void own.close();
    await open().add({ value: 1 });
    offsets.push((await own.producer().send(topic, { value: 2 })).offset);
  });
  await own.close();
  expect(offsets).toEqual([2]);
});
