import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, json, partitionOfKey, string } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { startCluster, startRegistry, type TestCluster } from "@sordini/compat/test-cluster";
import { session, topology, tumbling } from "@sordini/streams";
import { type KeyLookup, lookUpKey } from "@sordini/streams/tools";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { runInProcess } from "./support/console.ts";

const Id = { type: "record", name: "Id", fields: [{ name: "id", type: "int" }] } as const;
const users = { name: "users", key: string, value: avro(Id) } as const;
const items = { name: "items", key: avro(Id), value: string } as const;
const clicks = { name: "clicks", key: string, value: json<number>() } as const;

const otherPartition = (key: string | Uint8Array) => 1 - partitionOfKey(key, 2);

const site = topology("site", ({ stream, table }) => {
  table(users, { partitioner: ({ key }) => otherPartition(key) });
  table(items);
  const timed = stream(clicks, { time: (timeMs) => timeMs });
  timed.count("total");
  timed.aggregate(
    "big",
    () => 0n,
    (sum) => sum + 1n,
  );
  timed.aggregate(
    "text",
    () => "",
    (text) => `${text}x`,
    { serde: string },
  );
  timed.window(tumbling({ sizeMs: 100, graceMs: 500 })).count("windows");
  timed.window(session({ gapMs: 50, graceMs: 500 })).count("sessions");
});

let cluster: TestCluster;
let registry: Awaited<ReturnType<typeof startRegistry>>;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { "offsets.topic.num.partitions": "1" } });
  registry = await startRegistry();
  client = new Client({ ...cluster.clientOptions, ...registry.clientOptions });
  await client.admin().createTopics([{ ...users, partitions: 2 }, items, clicks]);
  await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-cli-"));
  await using producer = client.producer();
  await using app = await site.start(client, { stateDir: directory.path, idlePartitionMs: 50 });
  const user = (key: string, value: { id: number } | null) => {
    return { key, value, partition: otherPartition(key) };
  };
  const processed = (count: number) =>
    vi.waitFor(() => expect(app.counts.processed).toBe(count), { timeout: 60_000 });
  await producer.sendMany(users, [user("ada", { id: 1 }), user("bob", { id: 2 })]);
  await producer.send(items, { key: { id: 21 }, value: "violin" });
  await producer.send(clicks, { key: "ada", value: 0 });
  await processed(5);
  const others = Array.from({ length: 3_000 }, (_, id) => user(`user-${id}`, { id }));
  await producer.sendMany(users, [user("bob", null), ...others]);
  await producer.sendMany(
    clicks,
    [1_000, 1_010, 1_200].map((value) => ({ key: "ada", value })),
  );
  await producer.send(clicks, { key: "nevada", value: 1_300 });
  await processed(3_010);
});
afterAll(async () => {
  await client?.close();
  await registry?.close();
  await cluster?.close();
});

function get(line: string) {
  const words = `streams get site ${line}`.split(" ");
  const { schemaRegistry } = registry.clientOptions;
  if (schemaRegistry) words.push("--registry-url", schemaRegistry.url);
  return runInProcess(words, { bootstrap: cluster.bootstrap, stdin: "" });
}

const during = (startMs: number, endMs: number) => ({ window: { startMs, endMs } });

test.each([
  ["total ada", [{ value: "4", timeMs: 1_200, window: null }]],
  ["big ada", [{ value: '{"$bigint":"4"}' }]],
  ["text ada", [{ value: "xxxx" }]],
  ["users ada", [{ value: '{"id":1}' }]],
  ["items 2a --hex", [{ value: expect.stringContaining("violin") }]],
  ['items {"id":21} --key-subject items-key', [{ value: expect.stringContaining("violin") }]],
  ["windows ada", [{ ...during(1_000, 1_100), value: "2" }, during(1_200, 1_300)]],
  ["sessions ada", [{ ...during(1_000, 1_010), value: "2" }, during(1_200, 1_200)]],
])("finds %s in a stopped app", async (line, expected) => {
  const { stdout, stderr } = await get(`${line} -o json`);
  expect(stderr).toBe("");
  expect(JSON.parse(stdout)).toMatchObject(expected);
});

test.each([
  ["users bob", 'key "bob" not found in store "users"'],
  ["users eve", 'key "eve" not found in store "users"'],
  ["totals ada", 'no store "totals" in which a key can be looked up. It has "users"'],
  ["items 2 --hex", "must be pairs of hexadecimal digits"],
])("fails for %s", async (line, message) => {
  expect(await get(line)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(message) });
});

test("ignores an update that is not committed", async () => {
  await using producer = client.producer({ transactionalId: "zombie" });
  const tx = await producer.transaction();
  await tx.send("site-total-changelog", { key: "kada", value: "0 99" });
  expect((await get("total ada")).stdout).toMatch(/Z +4\n$/);
  await tx.abort();
  expect((await get("total ada")).stdout).toMatch(/Z +4\n$/);
});

test.each([
  { stoppedBy: "time", windowsInTime: 3, length: 3 },
  { stoppedBy: "size", windowsInTime: Infinity, length: 1_000 },
])("reports its $stoppedBy limit", async ({ stoppedBy, windowsInTime, length }) => {
  const limit = new AbortController();
  const search: KeyLookup["search"] = async function* () {
    for (let endMs = 0; endMs < windowsInTime; endMs++) {
      const key = Buffer.from(`@${String(endMs).padStart(16, "0")}ada`);
      yield { key, value: Buffer.from("0 1") };
    }
    limit.abort();
    limit.signal.throwIfAborted();
  };
  const lookup = { app: "site", store: "windows", key: Buffer.from("ada"), search };
  const found = await lookUpKey(client, { ...lookup, timeLimit: limit.signal });
  expect([found.stoppedBy, found.values.length]).toEqual([stoppedBy, length]);
});
