import { apis } from "@sordini/wire";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
  Client,
  type HandlerTransaction,
  type PartitionProgress,
  ProducerFencedError,
} from "../../src/index.ts";
import {
  createInput,
  createTopic,
  interceptedClient,
  isHeartbeat,
  read,
  readSettled,
  sorted,
  until,
  withError,
} from "./support.ts";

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

const toTheEnd = { from: "earliest", stopAtEnd: true } as const;
const tooLarge = "x".repeat(2 << 20);

/** Creates a topic with "a", a marker, an aborted "b", a marker, and "c" in an open transaction. */
async function createMixedTopic() {
  const topic = await createTopic(client);
  const producer = client.producer({ transactionalId: topic.name });
  const begin = async (value: string) => {
    const tx = await producer.transaction();
    await tx.send(topic, { value });
    return tx;
  };
  await (await begin("a")).commit();
  await (await begin("b")).abort();
  return { topic, open: await begin("c"), partition: { topic: topic.name, partition: 0 } };
}

describe.concurrent("a consumer", () => {
  test("reports progress past markers, and the end once no transaction is open", async () => {
    const { topic, open } = await createMixedTopic();
    await using consumer = client.consumer({ from: "earliest" });
    const seen: string[] = [];
    const onProgress = ({ position, isAtEnd }: PartitionProgress) =>
      seen.push(`${isAtEnd ? "end" : "behind"} ${position}`);
    const reading = (async () => {
      for await (const { value } of consumer.subscribe(topic, { onProgress }))
        seen.push(`${value}`);
    })();
    await until(() => seen.includes("behind 4"));
    await open.commit();
    await until(() => seen.includes("end 6"));
    await consumer.close();
    await reading;
    const milestones = seen.filter((event) => event === "behind 4" || !event.startsWith("behind"));
    expect(milestones).toEqual(["a", "behind 4", "c", "end 6"]);
  });

  test("reports the end of an empty partition, but not while it is paused", async () => {
    const topic = await createTopic(client);
    await using consumer = client.consumer({ group: topic.name, autoCommitMs: 1_000 });
    let latest: PartitionProgress | undefined;
    const onProgress = (progress: PartitionProgress) => (latest = progress);
    const next = consumer.batches(topic, { onProgress }).next();
    await until(() => latest?.isAtEnd === true);
    consumer.pause(consumer.assignment);
    await until(() => latest?.isAtEnd === false);
    consumer.resume(consumer.assignment);
    await until(() => latest?.isAtEnd === true);
    expect(latest).toEqual({
      topic: topic.name,
      partition: 0,
      position: 0,
      isAtEnd: true,
      lastStableOffset: 0,
      leaderEpoch: expect.any(Number),
    });
    await consumer.close();
    await next;
  });

  test("reads committed records, up to the last stable offset (I31)", async () => {
    const { topic, open } = await createMixedTopic();
    expect(await read(client, topic)).toEqual(["a"]);
    expect(await read(client, topic, { isolation: "read_uncommitted" })).toEqual(["a", "b", "c"]);
    expect(await read(client, topic, { from: 5, outOfRange: "earliest" })).toEqual([]);
    await expect(read(client, topic, { from: 6 })).rejects.toHaveProperty(
      "code",
      "OFFSET_OUT_OF_RANGE",
    );
    await open.commit();
    expect(await readSettled(client, topic)).toEqual(["a", "c"]);
  });

  test('starts at the last stable offset with "latest"', async () => {
    const { topic, open, partition } = await createMixedTopic();
    await using consumer = client.consumer({ from: "latest" });
    const first = consumer.subscribe(topic).next();
    await until(() => consumer.position(partition) === 4);
    expect(await consumer.lag()).toEqual([{ ...partition, lag: 0 }]);
    await open.commit();
    expect((await first).value).toMatchObject({ value: "c" });
  });

  test.each(["subscribe", "run"])("commits past markers and aborted batches in %s", async (how) => {
    const { topic, partition } = await createMixedTopic();
    const group = topic.name;
    await using consumer = client.consumer({ group, ...toTheEnd });
    if (how === "run") await consumer.run(topic, () => {});
    else await read(client, topic, { group });
    expect(await consumer.committed([partition])).toMatchObject([{ offset: 4 }]);
  });

  test("waits for offsets that are pending in a transaction (I36)", async () => {
    const { topic } = await createInput(client, 3);
    const group = topic.name;
    await using producer = client.producer({ transactionalId: group });
    await using tx = await producer.transaction();
    {
      await using first = client.consumer({ group, autoCommitMs: false, ...toTheEnd });
      for await (const { partition, offset } of first.subscribe(topic)) {
        await tx.sendOffsets(first, [{ topic: topic.name, partition, offset: offset + 1 }]);
        break;
      }
    }
    await using second = client.consumer({ group, autoCommitMs: 1_000, ...toTheEnd });
    const next = second.subscribe(topic).next();
    await until(() => second.member !== undefined);
    await tx.commit();
    expect((await next).value).toMatchObject({ value: "1" });
  });

  test("that commits automatically cannot send offsets", async () => {
    const { topic } = await createInput(client, 1);
    await using producer = client.producer({ transactionalId: topic.name });
    await using tx = await producer.transaction();
    await using consumer = client.consumer({ group: topic.name, autoCommitMs: 1_000, ...toTheEnd });
    await consumer.subscribe(topic).next();
    const offsets = [{ topic: topic.name, partition: 0, offset: 1 }];
    await expect(tx.sendOffsets(consumer, offsets)).rejects.toThrow("autoCommitMs: false");
  });
});

describe.concurrent("a transaction that spans several iterations of a loop (I36)", () => {
  test.each(["before", "after"])(
    "fails if it wrote %s the loss of a partition that the consumer has regained",
    async (order) => {
      const { topic, values } = await createInput(client, 3);
      const output = await createTopic(client);
      let isLost = false;
      let mustFence = false;
      await using faulty = interceptedClient(cluster.bootstrap, async (api, send) => {
        if (!isHeartbeat(api) || !mustFence) return send();
        mustFence = false;
        return withError(await send(), "UNKNOWN_MEMBER_ID");
      });
      const onLost = () => void (isLost = true);
      const options = { group: topic.name, ...toTheEnd, autoCommitMs: false, onLost } as const;
      const consumer = faulty.consumer(options);
      const producer = faulty.producer({ transactionalId: topic.name });
      const copy = async () => {
        await using tx = await producer.transaction();
        for await (const { value, partition, offset } of consumer.subscribe(topic)) {
          if (order === "before") await tx.send(output, { value });
          mustFence = !isLost;
          await until(() => isLost);
          if (order === "after") await tx.send(output, { value });
          if (offset < values.length - 1) continue;
          await tx.sendOffsets(consumer, [{ topic: topic.name, partition, offset: offset + 1 }]);
          await tx.commit();
        }
      };
      const failure = await copy().catch((error: unknown) => error);
      if (failure !== undefined) await copy();
      expect(await readSettled(client, output)).toEqual(values);
      expect(failure).toMatchObject({ retriable: true, cause: { code: "FENCED_MEMBER_EPOCH" } });
    },
  );

  test("fails if the consumer has started a new loop, which reads the records again", async () => {
    const { topic, values } = await createInput(client, 3);
    const output = await createTopic(client);
    const consumer = client.consumer({ group: topic.name, ...toTheEnd, autoCommitMs: false });
    const producer = client.producer({ transactionalId: topic.name });
    const copy = async (...recordCounts: number[]) => {
      await using tx = await producer.transaction();
      for (const count of recordCounts) {
        for await (const { value, partition, offset } of consumer.subscribe(topic)) {
          await tx.send(output, { value });
          if (offset + 1 < count) continue;
          if (count < values.length) break;
          await tx.sendOffsets(consumer, [{ topic: topic.name, partition, offset: offset + 1 }]);
          await tx.commit();
        }
      }
    };
    const failure = await copy(1, values.length).catch((error: unknown) => error);
    if (failure !== undefined) await copy(values.length);
    expect(await readSettled(client, output)).toEqual(values);
    expect(failure).toMatchObject({ retriable: true, cause: { code: "FENCED_MEMBER_EPOCH" } });
  });
});

describe.concurrent("run with a transactionalId (I36)", () => {
  test("commits the output of successful attempts and dead letters, in input order", async () => {
    const { topic, values } = await createInput(client, 60);
    const [output, deadLetter] = [await createTopic(client), await createTopic(client)];
    const overtaken = Promise.withResolvers<void>();
    let escaped: HandlerTransaction | undefined;
    await using consumer = client.consumer({ group: topic.name, ...toTheEnd });
    await consumer.run(
      topic,
      async ({ value }, { tx, attempt }) => {
        escaped = tx;
        tx.send(output, { value });
        if (value === "1") await overtaken.promise;
        if (value === "30") overtaken.resolve();
        if (value === "5" || (value === "9" && attempt === 1)) throw new Error("no");
      },
      {
        transactionalId: topic.name,
        concurrency: 4,
        orderBy: "key",
        retry: { attempts: 2, backoffMs: 0 },
        deadLetter,
      },
    );
    expect(await readSettled(client, output)).toEqual(values.filter((value) => value !== "5"));
    expect(await readSettled(client, deadLetter)).toEqual(["5"]);
    expect(() => escaped?.send(output, { value: "late" })).toThrow("handler has returned");
  });

  test("commits nothing at or beyond a record that fails for good", async () => {
    const { topic, values } = await createInput(client, 20);
    const output = await createTopic(client);
    const group = topic.name;
    const overtaken = Promise.withResolvers<void>();
    await using consumer = client.consumer({ group, ...toTheEnd });
    const running = consumer.run(
      topic,
      async ({ value }, { tx }) => {
        tx.send(output, { value });
        if (value === "15") overtaken.resolve();
        if (value === "10") throw await overtaken.promise.then(() => new Error("poison"));
      },
      { transactionalId: group, concurrency: 2, orderBy: "key" },
    );
    await expect(running).rejects.toThrow("poison");
    expect(await readSettled(client, output)).toEqual(values.slice(0, 10));
    expect(await read(client, topic, { group })).toEqual(values.slice(10));
  });

  test("survives aborts, lost responses and unknown outcomes", async () => {
    const { topic, values } = await createInput(client, 40, 2);
    const output = await createTopic(client, 2);
    const lost = new Error("lost");
    const refused = withError({}, "PRODUCER_FENCED");
    const faults = [
      () => Promise.resolve(refused),
      (send: () => Promise<unknown>) => send().then(() => Promise.reject(lost)),
      () => Promise.resolve(refused), // The commit has succeeded, but the SDK cannot know.
      () => Promise.reject(lost),
      () => Promise.resolve(refused),
    ];
    let handled = 0;
    await using faulty = interceptedClient(cluster.bootstrap, (api, send) => {
      const isHit = api === apis.endTxn && handled > 0;
      return (isHit ? faults.shift()?.(send) : undefined) ?? send();
    });
    await faulty.consumer({ group: topic.name, ...toTheEnd }).run(
      topic,
      async ({ key, value }, { tx }) => {
        handled++;
        tx.send(output, { key, value });
        if (faults.length > 0) await client.admin().listOffsets([topic.name], "latest");
      },
      { transactionalId: topic.name, commitIntervalMs: 1 },
    );
    expect(faults).toEqual([]);
    expect(handled).toBeGreaterThan(values.length);
    expect(sorted(await readSettled(client, output))).toEqual(values);
  });

  test.each([1, 100])("does not rewind to offset %i, which was out of range", async (offset) => {
    const { topic } = await createInput(client, 3);
    const group = topic.name;
    const partition = { topic: topic.name, partition: 0 };
    await using producer = client.producer({ transactionalId: `${group}-input` });
    const first = await producer.transaction();
    await first.sendOffsets(group, [{ ...partition, offset }]);
    await first.commit();
    await client.admin().deleteRecords([{ ...partition, beforeOffset: 3 }]);
    const refused = withError({}, "PRODUCER_FENCED");
    const refusals: (typeof refused)[] = [];
    await using faulty = interceptedClient(cluster.bootstrap, async (api, send) => {
      return (api === apis.endTxn && refusals.pop()) || send();
    });
    const consumer = faulty.consumer({ group, outOfRange: "latest" });
    const options = { transactionalId: group, commitIntervalMs: 50_000 };
    const running = consumer.run(topic, () => refusals.push(refused), options);
    await until(() => consumer.position(partition) === 3);
    const second = await producer.transaction();
    await second.send(topic, { value: "new" });
    await second.commit();
    await until(() => refusals.length > 0);
    await consumer.close();
    await running;
    expect(await read(client, topic, { group, outOfRange: "latest" })).toEqual(["new"]);
  });

  test("does not commit offsets that arrive after it has lost and regained them", async () => {
    const { topic, values } = await createInput(client, 3);
    const output = await createTopic(client);
    let handled = 0;
    let assignments = 0;
    let mustFence = false;
    await using faulty = interceptedClient(cluster.bootstrap, async (api, send) => {
      if (api === apis.txnOffsetCommit && handled > 0) {
        mustFence = assignments === 1;
        await until(() => assignments > 1);
      }
      if (!isHeartbeat(api) || !mustFence) return send();
      // The coordinator still knows the member, so it rejoins with the same epoch.
      mustFence = false;
      return withError(await send(), "UNKNOWN_MEMBER_ID");
    });
    const onAssigned = () => void assignments++;
    await faulty.consumer({ group: topic.name, ...toTheEnd, onAssigned }).run(
      topic,
      ({ value }, { tx }) => {
        handled++;
        tx.send(output, { value });
      },
      { transactionalId: topic.name },
    );
    expect(assignments).toBe(2);
    expect(await readSettled(client, output)).toEqual(values);
  });

  test("commits before it gives up a partition", async () => {
    const { topic, values } = await createInput(client, 30, 2);
    const output = await createTopic(client);
    let handled = 0;
    const start = (transactionalId: string) => {
      const consumer = client.consumer({ group: topic.name, from: "earliest" });
      const options = { transactionalId, commitIntervalMs: 50_000 };
      const running = consumer.run(
        topic,
        ({ value }, { tx }) => {
          handled++;
          tx.send(output, { value });
        },
        options,
      );
      return { consumer, running };
    };
    const first = start(`${topic.name}-1`);
    await until(() => handled === values.length);
    await expect(first.consumer.commit()).rejects.toThrow("commits its own offsets");
    expect(await read(client, output)).toEqual([]);
    const second = start(`${topic.name}-2`);
    await until(() => second.consumer.assignment.length === 1);
    expect(sorted(await readSettled(client, output))).toEqual(values);
    await Promise.all([first, second].map(({ consumer }) => consumer.close()));
    await Promise.all([first.running, second.running]);
    expect(handled).toBe(values.length);
  });

  // Only a session tells an idle producer that it is fenced.
  test.skipIf(isKafka)("ends when it is fenced, even while it is idle (I35)", async () => {
    const topic = await createTopic(client);
    const options = { transactionalId: topic.name };
    await using consumer = client.consumer({ group: topic.name });
    const ended = consumer.run(topic, () => {}, options).catch((error: unknown) => error);
    await until(() => consumer.assignment.length === 1);
    await using successor = client.producer(options);
    await successor.transaction();
    expect(await ended).toBeInstanceOf(ProducerFencedError);
  });

  test("ends at a record whose output can never be stored", async () => {
    const { topic, values } = await createInput(client, 3);
    const output = await createTopic(client);
    const group = topic.name;
    await using consumer = client.consumer({ group, ...toTheEnd });
    const running = consumer.run(
      topic,
      ({ value }, { tx }) => tx.send(output, { value: value === "1" ? tooLarge : value }),
      { transactionalId: group },
    );
    await expect(running).rejects.toMatchObject({ cause: { code: "MESSAGE_TOO_LARGE" } });
    expect(await readSettled(client, output)).toEqual(["0"]);
    expect(await read(client, topic, { group })).toEqual(values.slice(1));
  });

  test("makes a dead letter of a record whose output can never be stored", async () => {
    const { topic } = await createInput(client, 5);
    const [output, deadLetter] = [await createTopic(client), await createTopic(client)];
    await using consumer = client.consumer({ group: topic.name, ...toTheEnd });
    await consumer.run(
      topic,
      ({ value }, { tx }) => {
        tx.send(output, { value });
        if (value === "1") tx.send(output, { value: tooLarge });
        if (value === "3") tx.send(output, { value, partition: 7 });
      },
      { transactionalId: topic.name, retry: { attempts: Infinity }, deadLetter },
    );
    expect(await readSettled(client, output)).toEqual(["0", "2", "4"]);
    expect(await readSettled(client, deadLetter)).toEqual(["1", "3"]);
  });

  test("ends without a commit if a dead letter can never be stored", async () => {
    const { topic, values } = await createInput(client, 1);
    const group = topic.name;
    const deadLetter = `${group}-dead`;
    const config = { "max.message.bytes": "100" };
    await client.admin().createTopics([{ name: deadLetter, partitions: 1, config }]);
    await using consumer = client.consumer({ group, ...toTheEnd });
    await expect(
      consumer.run(topic, () => Promise.reject(new Error("no")), {
        transactionalId: group,
        deadLetter,
      }),
    ).rejects.toMatchObject({ code: "TRANSACTION_ABORTED", cause: { code: "MESSAGE_TOO_LARGE" } });
    expect(await read(client, topic, { group })).toEqual(values);
  });

  test("seeks in onAssigned, and refuses a later seek, which would drop output", async () => {
    const { topic, values } = await createInput(client, 4);
    const output = await createTopic(client);
    const seek = (to: number): Promise<void> =>
      consumer.seek({ topic: topic.name, partition: 0, to });
    const onAssigned = () => seek(1);
    await using consumer = client.consumer({ group: topic.name, ...toTheEnd, onAssigned });
    const refusals: unknown[] = [];
    await consumer.run(
      topic,
      async ({ value }, { tx }) => {
        tx.send(output, { value });
        if (value === "1") await seek(3).catch((error: unknown) => refusals.push(error));
      },
      { transactionalId: topic.name },
    );
    expect(await readSettled(client, output)).toEqual(values.slice(1));
    expect(refusals).toMatchObject([{ code: "INVALID_REQUEST" }]);
  });
});

test("a send with malformed options fails its transaction", async () => {
  const topic = await createTopic(client);
  await using producer = client.producer({ transactionalId: topic.name });
  await using tx = await producer.transaction();
  void tx.send(topic, { value: "a" }, null as never);
  await expect(tx.commit()).rejects.toHaveProperty("code", "TRANSACTION_ABORTED");
});
