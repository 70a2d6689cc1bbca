// Two producers with different partitioners write one topic, after the app has seen many keys.

import { Client, partitionOfKey, string } from "@sordini/client";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { topology, tumbling } from "../../src/index.ts";
import { CheckpointWriter } from "../../src/runtime/checkpoint-writer.ts";
import { StoredKeys } from "../../src/runtime/stored-keys.ts";
import { KeyPlacements } from "../../src/task/key-placements.ts";
import { createTopics, read, runningTasks, stateDirectory, until } from "./support.ts";

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await cluster?.close();
});

const named = (name: string) => ({ name, key: string, value: string }) as const;
const keysOf = (prefix: string, length: number) => Array.from({ length }, (_, i) => prefix + i);
const usual = (keys: readonly string[]) => keys.map((key) => ({ key, value: "usual" }));
const stray = (keys: readonly string[]) =>
  keys.map((key) => ({ key, value: "stray", partition: 1 - partitionOfKey(key, 2) }));

test("a key fails in its second partition, across instances and restarts", async () => {
  const [clicks, failed] = [named("clicks"), named("failed")];
  await createTopics(client, 2, [clicks, failed]);
  const counter = topology("counter", ({ stream }) => ({ n: stream(clicks).count("n") }));
  const start = () => counter.start(client, { stateDir: stateDirectory(), deadLetter: failed });
  await using producer = client.producer();
  const send = async (records: ReturnType<typeof usual>) => {
    await producer.sendMany(clicks, records);
    await until(async () => {
      const ends = await client.admin().listOffsets([clicks.name], "latest");
      const offsets = await client.admin().listGroupOffsets("counter");
      return sumOf(offsets) === sumOf(ends);
    });
  };
  const [early, later, custom] = [keysOf("early", 10), keysOf("later", 10), keysOf("custom", 10)];
  {
    await using first = await start();
    await using second = await start();
    await until(() => [first, second].every((app) => runningTasks(app) === 1));
    await send(usual(keysOf("user", 200)));
    await send(usual([...early, ...later]));
    await send(stray(early));
    // Only one instance sees this key first, so the other one must learn of it.
    await send(stray(["lone"]));
    await send(usual(["lone"]));
    await send(stray(custom));
  }
  await using app = await start();
  await send([...stray(later), ...usual(custom)]);
  await send([...usual(later), ...stray(custom)]);

  const expected = [...early, ...later].map((key) => `${key} stray`);
  expected.push(...["lone", ...custom].map((key) => `${key} usual`));
  const lettersOf = async () => (await read(client, failed)).map((r) => `${r.key} ${r.value}`);
  await expect.poll(async () => (await lettersOf()).sort()).toEqual(expected.sort());
  for (const key of [...early, "lone"]) expect(await app.tables.n.get(key)).toBe(1);
  for (const key of [...later, ...custom]) expect(await app.tables.n.get(key)).toBe(2);
});

test.each(["committed", "uncommitted"])("a key whose window is %s stops the app", async (name) => {
  const views = named(`${name}-views`);
  await createTopics(client, 2, [views]);
  await using app = await topology(name, ({ stream }) => {
    stream(views)
      .window(tumbling({ sizeMs: 60_000, graceMs: 3_600_000 }))
      .count("n");
  }).start(client, { stateDir: stateDirectory() });
  await using producer = client.producer();
  await producer.sendMany(views, usual(keysOf("user", 200)));
  await until(() => app.counts.processed === 200);
  if (name === "committed") {
    await producer.sendMany(views, usual(["ada"]));
    await until(() => app.counts.processed === 201);
  }
  await producer.sendMany(views, [
    ...usual(name === "committed" ? [] : ["ada"]),
    ...stray(["ada"]),
  ]);
  await expect(app.stopped).rejects.toMatchObject({ code: "WRONG_PARTITION" });
});

test("a backlog from two partitioners splits no key", async () => {
  const [input, failed] = [named("mixed"), named("mixed-failed")];
  await createTopics(client, 2, [input, failed]);
  await using producer = client.producer();
  const keys = keysOf("user", 1_000);
  await producer.sendMany(input, [...stray(keys), ...usual(keys), ...usual(keys)]);
  const name = "backlog";
  const counter = topology(name, ({ stream }) => void stream(input).count("n"));
  await using _app = await counter.start(client, {
    stateDir: stateDirectory(),
    deadLetter: failed,
  });
  await until(async () => sumOf(await client.admin().listGroupOffsets(name)) === 3_000);
  const entries = await read(client, named(`${name}-n-changelog`));
  const partitionsOf = (key: string) =>
    new Set(entries.filter((entry) => entry.key?.endsWith(key)).map((entry) => entry.partition));
  expect(keys.filter((key) => partitionsOf(key).size !== 1)).toEqual([]);
});

test("a key may move whenever its state has been deleted", async () => {
  const [users, failed] = [named("users"), named("failed-users")];
  await createTopics(client, 2, [users, failed]);
  await using app = await topology("moves", ({ table }) => ({ users: table(users) })).start(
    client,
    { stateDir: stateDirectory(), deadLetter: failed },
  );
  await using producer = client.producer();
  let sent = 0;
  const send = async (value: string | null, partition: number) => {
    await producer.send(users, { key: "ada", value, partition });
    sent++;
    await until(async () => sumOf(await client.admin().listGroupOffsets("moves")) === sent);
  };
  for (const partition of [0, 1, 0]) {
    await send("kept", partition);
    await send("refused", 1 - partition);
    await expect.poll(() => app.tables.users.get("ada")).toBe("kept");
    await send(null, partition);
  }
  expect((await read(client, failed)).map(({ value }) => value)).toEqual(Array(3).fill("refused"));
});

test("a long search delays the commit, but not a rebalance", async () => {
  const { apps, start, send, commit, outcome } = await startTable("slow", 1);
  await commit(usual(["ada"]));
  const search = holdSearch();
  await send(stray(["ada"]));
  await search.reached;
  await start();
  await until(() => apps.every((app) => runningTasks(app) === 1));
  search.release();
  expect(await outcome()).toEqual({ stored: ["usual"], failed: ["stray"] });
});

test("a stray fails if another instance commits its key just after the search", async () => {
  const { send, committed, outcome } = await startTable("overtaken", 2);
  const search = holdSearch();
  await send(stray(["ada"]));
  await search.reached;
  const before = await committed();
  await send(usual(["ada"]));
  await until(async () => (await committed()) > before);
  search.release();
  expect(await outcome()).toEqual({ stored: ["usual"], failed: ["stray"] });
});

test("a key fails if another instance pins it just before it is written", async () => {
  const { apps, send, commit, outcome } = await startTable("pinned", 2);
  await commit(stray(["first"]));
  await commit(usual(keysOf("user", 10)));
  const writing = newGate();
  const spy = vi.spyOn(CheckpointWriter.prototype, "write");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementationOnce(async function (this: CheckpointWriter, ...args) {
    await writing.pass();
    return this.write(...args);
  });
  await send(usual(["ada"]));
  await writing.reached;
  await send(stray(["ada"]));
  await until(() => apps.reduce((sum, { counts }) => sum + counts.processed, 0) === 212);
  writing.release();
  expect(await outcome()).toEqual({ stored: ["stray"], failed: ["usual"] });
});

test("a deleted key cannot move while it returns to its old partition", async () => {
  const { send, commit, outcome } = await startTable("returning", 1);
  await commit(stray(["ada"]));
  await commit(stray(["ada"]).map((record) => ({ ...record, value: null })));
  const search = holdSearch();
  await send(usual(["ada"]));
  await search.reached;
  const accepts = vi.spyOn(KeyPlacements.prototype, "accepts");
  onTestFinished(() => accepts.mockRestore());
  await send(stray(["ada"]));
  await until(() => accepts.mock.calls.length > 0);
  search.release();
  expect(await outcome()).toEqual({ stored: ["stray"], failed: ["usual"] });
});

test("a table warns once of records without a key, and a join does not", async () => {
  const [orders, prices] = [named("orders"), named("prices")];
  await createTopics(client, 1, [orders, prices]);
  const logger = { debug() {}, info() {}, warn: vi.fn() };
  await using app = await topology("keyless", ({ stream, table }) => {
    stream(orders).join(table(prices), String);
  }).start(client, { stateDir: stateDirectory(), logger });
  await using producer = client.producer();
  for (const topic of [orders, prices, prices]) await producer.send(topic, { value: "lamp" });
  await until(() => app.counts.nullKey === 3);
  const warnings = logger.warn.mock.calls.filter(([, text]) => text.includes("without a key"));
  expect(warnings).toMatchObject([[{ topic: "prices" }, expect.any(String)]]);
});

/** Starts instances of an app with one table, whose usual partitioner is then known. */
async function startTable(name: string, instances: number) {
  const [input, failed] = [named(`${name}-input`), named(`${name}-failed`)];
  await createTopics(client, 2, [input, failed]);
  const app = topology(name, ({ table }) => void table(input, { name: "rows" }));
  const apps: Awaited<ReturnType<typeof app.start>>[] = [];
  const start = async () => {
    const started = await app.start(client, { stateDir: stateDirectory(), deadLetter: failed });
    onTestFinished(() => started.close());
    apps.push(started);
  };
  const committed = async () => sumOf(await client.admin().listGroupOffsets(name));
  let sent = 0;
  const send = async (records: { key: string; value: string | null }[]) => {
    await using producer = client.producer();
    await producer.sendMany(input, records);
    sent += records.length;
  };
  const commit = async (records: Parameters<typeof send>[0]) => {
    await send(records);
    await until(async () => (await committed()) === sent);
  };
  /** Resolves to the values of the key "ada" in all partitions, and to the dead letters. */
  const outcome = async () => {
    await until(async () => (await committed()) === sent);
    const entries = await read(client, named(`${name}-rows-changelog`));
    const own = entries.filter(({ key }) => key?.endsWith("ada"));
    const last = new Map(own.map(({ partition, value }) => [partition, value]));
    return {
      stored: [...last.values()].flatMap((value) => value?.match(/usual|stray/) ?? []),
      failed: (await read(client, failed)).map(({ value }) => value),
    };
  };
  while (apps.length < instances) await start();
  await until(() => apps.every((each) => runningTasks(each) === 2 / instances));
  await commit(usual(keysOf("user", 200)));
  return { apps, start, send, commit, committed, outcome };
}

function newGate() {
  const [reached, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  onTestFinished(() => released.resolve());
  const pass = () => {
    reached.resolve();
    return released.promise;
  };
  return { pass, reached: reached.promise, release: released.resolve };
}

/** Holds back the result of the next search. */
function holdSearch() {
  const gate = newGate();
  const spy = vi.spyOn(StoredKeys.prototype, "locate");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementationOnce(async function (this: StoredKeys, ...args) {
    const found = await this.locate(...args);
    await gate.pass();
    return found;
  });
  return gate;
}

function sumOf(offsets: readonly { readonly offset: number | null }[]): number {
  return offsets.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
}
