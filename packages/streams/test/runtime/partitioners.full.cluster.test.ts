// Two producers with different partitioners write one topic, after the app has seen many keys.

import { Client, partitionOfKey, string } from "@sordini/client";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { topology, tumbling } from "../../src/index.ts";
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

function sumOf(offsets: readonly { readonly offset: number | null }[]): number {
  return offsets.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
}
