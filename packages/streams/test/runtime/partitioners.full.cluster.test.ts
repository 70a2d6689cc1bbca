// Two producers with different partitioners write one topic, after the app has seen many keys.

import { Client, partitionOfKey, string } from "@sordini/client";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { topology, tumbling } from "../../src/index.ts";
import { StoredKeys } from "../../src/runtime/stored-keys.ts";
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

test("commits continue during a long search, whose result then fails the key", async () => {
  const visits = named("visits");
  await createTopics(client, 2, [visits]);
  const logger = { debug() {}, info() {}, warn: vi.fn() };
  await using app = await topology("slow", ({ stream }) => void stream(visits).count("n")).start(
    client,
    { stateDir: stateDirectory(), logger },
  );
  await using producer = client.producer();
  const send = async (records: ReturnType<typeof usual>) => {
    const expected = app.counts.processed + records.length;
    await producer.sendMany(visits, records);
    await until(() => app.counts.processed === expected);
  };
  await send(usual(keysOf("user", 200)));
  await send(usual(["ada"]));
  const gate = Promise.withResolvers<void>();
  const spy = vi.spyOn(StoredKeys.prototype, "locate");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementationOnce(async function (this: StoredKeys, ...args) {
    await gate.promise;
    return this.locate(...args);
  });
  await send(stray(["ada"]));
  await send(stray(["other"]));
  gate.resolve();
  await until(() => JSON.stringify(logger.warn.mock.calls).includes("state in two partitions"));
  await producer.sendMany(visits, stray(["ada"]));
  await expect(app.stopped).rejects.toMatchObject({ code: "WRONG_PARTITION" });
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

function sumOf(offsets: readonly { readonly offset: number | null }[]): number {
  return offsets.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
}
