import { startCluster } from "@sordini/compat/test-cluster";
import { checksumOf, encodeRedriveMark, redriveMarkHeader } from "@sordini/model";
import { apis } from "@sordini/wire";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Connections } from "../../src/cluster/connections.ts";
import { Originals } from "../../src/consumer/originals.ts";
import {
  Client,
  type ConsumerOptions,
  deadLetterOf,
  planRedrive,
  redrive,
  SordiniError,
  string,
} from "../../src/index.ts";
import { keepsMarkKey } from "../../src/producer/content.ts";
import { collect } from "../consumer/collect.ts";
import { lacksQueues } from "../queue/support.ts";

let cluster: Awaited<ReturnType<typeof startCluster>>;
let client: Client;
let count = 0;

beforeAll(async () => {
  const settings = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
  };
  cluster = await startCluster({ brokers: 1, settings });
  client = new Client({ bootstrap: cluster.bootstrap });
});
afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

/** Creates a topic with the records "ok" and "bad". The group `mailer` has failed the second. */
async function failOnce(config: Record<string, string> = {}) {
  const name = `payments-${++count}`;
  const topic = { name, value: string } as const;
  const failed = `${name}-failed`;
  const admin = client.admin();
  await admin.createTopics([{ name, partitions: 1, config }, { name: failed }]);
  const records = ["ok", "bad"].map((value) => ({ key: value, value }));
  await client.producer().sendMany(topic, records);
  const open = (group?: string, options: ConsumerOptions = {}) =>
    client.consumer({
      ...(group && { group: `${name}.${group}`, autoCommitMs: 1_000 }),
      from: "earliest",
      stopAtEnd: true,
      ...options,
    });
  const read = (group?: string, options?: ConsumerOptions) =>
    collect(open(group, options).subscribe(topic), ({ value }) => value);
  const failLast = async (group: string) => {
    const last = (await collect(open().subscribe(topic), (record) => record)).at(-1);
    const reason = { group: `${name}.${group}`, error: new Error("down") };
    if (last) await client.producer().send(failed, deadLetterOf(last, reason));
  };
  const endOf = async (isolation: "read_committed" | "read_uncommitted") =>
    (await admin.listOffsets([name], "latest", { isolation }))[0]?.offset;
  const sendBack = async (options: object = {}) => {
    const summary = await redrive(client, { topic: failed, allowedTopics: [name], ...options });
    // A transaction's markers are written after its commit has been acknowledged.
    const isStable = async () =>
      (await endOf("read_committed")) === (await endOf("read_uncommitted"));
    await expect.poll(isStable).toBe(true);
    return summary;
  };
  /** Sends a record with a mark for `mailer`, as any client that may write can. */
  const forge = (content: { key: string; value: string }, offset: number) => {
    const [key, value] = [Buffer.from(content.key), Buffer.from(content.value)];
    const original = { topic: name, partition: 0, offset, checksum: checksumOf({ key, value }) };
    const mark = encodeRedriveMark({ group: `${name}.mailer`, ...original });
    const record = { key, value, headers: { [redriveMarkHeader]: mark }, [keepsMarkKey]: true };
    return client.producer().send(name, record);
  };
  await failLast("mailer");
  return { forge, name, topic, failed, open, read, failLast, sendBack, endOf };
}

test("only the group that failed gets a copy, and the others commit past it", async () => {
  const { name, topic, failed, open, read, sendBack, endOf } = await failOnce();
  expect(await read("ledger")).toEqual(["ok", "bad"]);
  const groups = [{ group: `${name}.mailer`, topic: name, count: 1 }];
  expect(await planRedrive(client, { topic: failed })).toMatchObject({ groups });
  expect(await sendBack()).toMatchObject({ groups });
  expect(await read("ledger")).toEqual([]);
  expect(await read("mailer")).toEqual(["ok", "bad", "bad"]);
  expect(await read()).toEqual(["ok", "bad", "bad"]);

  const seen: unknown[] = [];
  await open("run").run(topic, ({ value }) => void seen.push(value));
  await open("keys").run(topic, ({ value }) => void seen.push(value), { orderBy: "key" });
  await open("once").run(topic, ({ value }) => void seen.push(value), { transactionalId: name });
  await open("many").runBatches(topic, ({ records }) => {
    seen.push(...records.map(({ value }) => value));
  });
  for await (const batch of open("batches").batches(topic)) {
    expect([...batch]).not.toEqual([]);
    for (const { value } of batch) seen.push(value);
  }
  expect(seen).toEqual(Array.from({ length: 5 }, () => ["ok", "bad"]).flat());
  for (const group of ["ledger", "run", "keys", "once", "many", "batches"]) {
    const committed = () => client.admin().listGroupOffsets(`${name}.${group}`);
    await expect.poll(committed).toMatchObject([{ offset: await endOf("read_committed") }]);
  }
});

test("a group that has not had the original gets the copy", async () => {
  const { name, read, sendBack } = await failOnce();
  expect(await read("late", { from: "latest" })).toEqual([]);
  await sendBack();
  expect(await read("late", { from: "latest" })).toEqual(["bad"]);
  await client.admin().deleteRecords([{ topic: name, partition: 0, beforeOffset: 2 }]);
  expect(await read("new")).toEqual(["bad"]);
});

test("a letter whose offset now has another record goes to all groups only by choice", async () => {
  const { name, topic, read, sendBack } = await failOnce();
  await client.admin().deleteTopics([name]);
  await client.admin().createTopics([{ name, partitions: 1 }]);
  await client.producer().sendMany(topic, [{ value: "a" }, { value: "b" }]);
  await expect(sendBack()).rejects.toThrow(/does not match offset 1.*unmatched: "allGroups"/);
  expect(await read()).toEqual(["a", "b"]);
  expect(await sendBack({ unmatched: "allGroups" })).toMatchObject({ groups: [], unmatched: 1 });
  expect(await read("ledger")).toEqual(["a", "b", "bad"]);
});

test.each([
  ["allGroups", ["ok", "bad", "edited", "anonymous"]],
  ["skip", ["ok", "bad"]],
] as const)("unmatched: %s decides only about unmatched letters", async (unmatched, booked) => {
  const { name, failed, open, read, sendBack } = await failOnce();
  for (const letter of await collect(open().subscribe(failed), (record) => record)) {
    const { key, headers } = letter;
    await client.producer().sendMany(failed, [
      { key, value: "edited", headers: [...headers] },
      { key, value: "anonymous", headers: { "sordini.dead-letter.topic": name } },
    ]);
  }
  expect(await planRedrive(client, { topic: failed })).toMatchObject({ unmatched: 2 });
  await expect(sendBack()).rejects.toMatchObject({ code: "POLICY_VIOLATION" });
  await expect(sendBack({ unmatched: "all" })).rejects.toThrow('"allGroups"');
  expect(await sendBack({ unmatched })).toMatchObject({ unmatched: 2, skipped: 0 });
  expect(await read("ledger")).toEqual(booked);
  expect(await read("mailer")).toEqual(booked.toSpliced(2, 0, "bad"));
});

test("a record with a forged mark reaches every group", async () => {
  const { topic, forge, read } = await failOnce();
  const tx = await client.producer({ transactionalId: topic.name }).transaction();
  await tx.send(topic, { key: "k", value: "aborted" });
  await tx.abort();
  await forge({ key: "bad", value: "value" }, 1);
  await forge({ key: "other", value: "bad" }, 1);
  await forge({ key: "k", value: "aborted" }, 2);
  await forge({ key: "ok", value: "ok" }, 0.5);
  await forge({ key: "ok", value: "ok" }, 0);
  await client.producer().send(topic, { value: "last" });
  await expect.poll(async () => (await read()).at(-1)).toBe("last");
  expect(await read("audit")).toEqual(["ok", "bad", "value", "bad", "aborted", "ok", "last"]);
});

test("a reader gets the copy if it cannot read the original", async () => {
  const { read, sendBack } = await failOnce();
  await sendBack();
  const error = new SordiniError("UNKNOWN_SERVER_ERROR", "The read failed");
  using find = vi.spyOn(Originals.prototype, "find").mockRejectedValueOnce(error);
  expect(await read("ledger")).toEqual(["ok", "bad", "bad"]);
  find.mockRejectedValueOnce(new SordiniError("LEADER_NOT_AVAILABLE", "The leader has moved"));
  expect(await read("audit")).toEqual(["ok", "bad"]);
});

test("a seek during a comparison drops its batch, and nothing is committed past it", async () => {
  const { name, topic, open, sendBack } = await failOnce();
  await sendBack();
  await client.producer().send(topic, { value: "last" });
  using find = vi.spyOn(Originals.prototype, "find").mockReturnValueOnce(new Promise(() => {}));
  await using consumer = open("ledger");
  const seen: unknown[] = [];
  const running = consumer.run(topic, ({ value }) => void seen.push(value));
  await expect.poll(() => find).toHaveBeenCalled();
  await expect.poll(() => seen).toEqual(["ok", "bad"]);
  await consumer.commit();
  expect(await client.admin().listGroupOffsets(`${name}.ledger`)).toMatchObject([{ offset: 2 }]);
  await consumer.seek({ topic: name, partition: 0, to: 1 });
  await running;
  expect(seen).toEqual(["ok", "bad", "bad", "last"]);
});

test("thousands of copies share a few reads, and other records need none", async () => {
  const { name, topic, failed, open, read, sendBack } = await failOnce();
  const values = Array.from({ length: 3_000 }, (_, index) => ({ value: `${index}` }));
  await client.producer().sendMany(topic, values);
  const reason = { group: `${name}.mailer`, error: "down" };
  const letters = await collect(open().subscribe(topic), (each) => deadLetterOf(each, reason));
  await client.producer().sendMany(failed, letters);
  // A consumer's own fetches use a connection of their own, so these read only originals.
  using requests = vi.spyOn(Connections.prototype, "request");
  const countReads = () => requests.mock.calls.filter(([, { api }]) => api === apis.fetch).length;
  expect(await read("before")).toHaveLength(3_002);
  expect(countReads()).toBe(0);
  await sendBack();
  requests.mockClear();
  expect(await read("ledger")).toHaveLength(3_002);
  expect(countReads()).toBeOneOf([1, 2, 3]);
});

test("a copy that is sent on, or that fails again, does not pass on its mark", async () => {
  const { topic, open, read, failLast, sendBack } = await failOnce();
  await sendBack();
  await failLast("late");
  for await (const copy of open().subscribe({ topic, partition: 0, from: 2 })) {
    await client.producer().send(topic, { ...copy, headers: [...copy.headers] });
  }
  expect(await read("ledger")).toEqual(["ok", "bad", "bad"]);
  await read("late");
  await sendBack();
  expect(await read("late")).toEqual(["bad"]);
  expect(await read("ledger")).toEqual([]);
});

test("allGroups and to reach every group, and only to may name a compacted topic", async () => {
  const plain = await failOnce();
  await plain.sendBack({ allGroups: true });
  expect(await plain.read("ledger")).toEqual(["ok", "bad", "bad"]);

  const { name, failed, read, sendBack } = await failOnce({ "cleanup.policy": "compact" });
  await expect(planRedrive(client, { topic: failed })).rejects.toThrow("compacted");
  await expect(sendBack({ allGroups: true })).rejects.toThrow("compacted");
  await sendBack({ to: name });
  expect(await read("ledger")).toEqual(["ok", "bad", "bad"]);
});

test.skipIf(lacksQueues)("another queue passes over a copy, but not a forged one", async () => {
  const { name, topic, forge, sendBack } = await failOnce();
  await sendBack();
  await forge({ key: "bad", value: "last" }, 1);
  for (const [group, expected] of [
    ["ledger", ["ok", "bad", "last"]],
    ["mailer", ["ok", "bad", "bad", "last"]],
  ] as const) {
    await using queue = client.queue(topic, { group: `${name}.${group}` });
    const seen: unknown[] = [];
    const running = queue.run(({ value }) => void seen.push(value), { concurrency: 1 });
    await expect.poll(() => seen.at(-1), { timeout: 30_000 }).toBe("last");
    await queue.close();
    await running;
    expect(seen).toEqual(expected);
  }
});
