import { startCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  Client,
  type ConsumerOptions,
  deadLetterOf,
  planRedrive,
  redrive,
  string,
} from "../../src/index.ts";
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
  await failLast("mailer");
  return { name, topic, failed, open, read, failLast, sendBack, endOf };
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

test("a letter whose offset now has another record goes to all groups", async () => {
  const { name, topic, read, sendBack } = await failOnce();
  await client.admin().deleteTopics([name]);
  await client.admin().createTopics([{ name, partitions: 1 }]);
  await client.producer().sendMany(topic, [{ value: "a" }, { value: "b" }]);
  expect(await sendBack()).toMatchObject({ groups: [] });
  expect(await read("ledger")).toEqual(["a", "b", "bad"]);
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

test.skipIf(lacksQueues)("another queue passes over a copy", async () => {
  const { name, topic, sendBack } = await failOnce();
  await sendBack();
  await client.producer().send(topic, { value: "last" });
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
