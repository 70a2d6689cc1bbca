import fs from "node:fs";
import { basename, dirname, join } from "node:path";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { runInProcess } from "../support/console.ts";
import { temporaryDirectory } from "../support/temporary.ts";
import { filesIn, keysIn, keysOf, numbered } from "./lake.ts";
import * as s3 from "./s3.ts";

const dayMs = 86_400_000;
let cluster: Cluster;
let client: Client;
let topics = 0;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { "offsets.topic.num.partitions": "1" } });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

async function prepare() {
  const [topic, lake] = [`rides${topics++}`, temporaryDirectory()];
  const config = { "message.timestamp.after.max.ms": "9223372036854775807" };
  const create = () => client.admin().createTopics([{ name: topic, partitions: 1, config }]);
  await create();
  return {
    topic,
    create,
    files: join(lake, topic),
    documents: join(lake, "_sordini+export", topic),
    toEnd: (...flags: string[]) =>
      runInProcess(["export", topic, "--to", lake, "--exit-at-end", ...flags], cluster),
  };
}

const linesOf = (path: string) => fs.readFileSync(path, "utf8").trimEnd().split("\n");
const directoriesOf = (files: string) => filesIn(files).map((path) => basename(dirname(path)));

test("a record is under its own date in UTC, and is written as `consume` prints it", async () => {
  const { topic, files, toEnd } = await prepare();
  const times = ["2026-01-05T23:59:59.999Z", "2026-01-06", "1970-01-01", "+020000-01-01"];
  const headers = [["trace", Uint8Array.of(255)] as const];
  const records = [...times, ...times].map((time, index) => ({
    key: index % 3 === 0 ? null : `k${index}`,
    value: index === 5 ? null : time,
    timestampMs: Date.parse(time),
    headers: index < 4 ? headers : [],
  }));
  await client.producer().sendMany(topic, records);
  expect((await toEnd()).stdout).toContain("Exported 8 records in 4 files.");
  expect(directoriesOf(files)).toEqual(
    ["1970-01-01", "2026-01-05", "2026-01-06", "__HIVE_DEFAULT_PARTITION__"].map(
      (date) => `record_date=${date}`,
    ),
  );
  const line = ["consume", topic, "--from", "earliest", "--exit-at-end", "-o", "jsonl"];
  const printed = (await runInProcess(line, cluster)).stdout.split("\n");
  expect(filesIn(files).map(linesOf)).toEqual(
    [2, 0, 1, 3].map((offset) => [printed[offset], printed[offset + 4]]),
  );
});

test("unsorted history that exceeds the memory gives one file for each date", async () => {
  const { topic, files, toEnd } = await prepare();
  const records = numbered("r", 40_000).map(({ key }, index) => ({
    key,
    value: key.padEnd(1_000),
    timestampMs: ((index * 7) % 50) * dayMs,
  }));
  await client.producer().sendMany(topic, records);
  expect(await toEnd()).toMatchObject({ exitCode: 0, stderr: "" });
  expect(filesIn(files)).toHaveLength(50);
  expect(keysIn(files)).toEqual(keysOf(records));
  const offsets = linesOf(filesIn(files)[7]!).map((line) => JSON.parse(line).offset as number);
  expect(offsets).toEqual(offsets.toSorted((a, b) => a - b));

  const other = temporaryDirectory();
  vi.stubEnv("TMPDIR", join(other, "missing"));
  const stderr = expect.stringContaining("Set TMPDIR");
  expect(await toEnd("--to", other)).toMatchObject({ exitCode: 0, stderr });
  expect(keysIn(join(other, topic))).toEqual(keysOf(records));
});

test("an export that 1.0.0-rc.5 began keeps its layout and its form of claims", async () => {
  const { topic, files, documents, toEnd } = await prepare();
  const [first, second] = [numbered("a", 2), numbered("b", 3)];
  const dated = [...first, ...second].map((each, day) => ({ ...each, timestampMs: day * dayMs }));
  await client.producer().sendMany(topic, dated);
  // That release was killed between its first claim and the publication.
  const { clusterId } = await client.admin().describeCluster();
  const [{ topicId } = { topicId: "" }] = await client.admin().describeTopics([topic]);
  const name = "2026-01-05/0000-0000000000000000.jsonl";
  const range = { topicId, start: 0, end: 2, leaderEpoch: 0, readFrom: 0, stagedAtMs: 1 };
  const file = { name, id: "f", markerId: "m" };
  const stored = {
    manifest: { version: 1, id: "x", clusterId, topicId, format: "jsonl", starts: [0] },
    "claims/0000-0000000000000000": { ...range, sizeBytes: 26, file, isPublished: false },
    [`staged/f+${encodeURIComponent(name)}+staged`]: '{"key":"a0"}\n{"key":"a1"}\n',
    [`staged/m+${encodeURIComponent(name)}+staged`]: "",
  };
  for (const [path, content] of Object.entries(stored)) {
    fs.mkdirSync(dirname(join(documents, path)), { recursive: true });
    const text = typeof content === "string" ? content : JSON.stringify(content);
    fs.writeFileSync(join(documents, path), text);
  }

  const { stdout, stderr } = await toEnd();
  expect(stdout).toContain("Exported 5 records in 2 files.");
  expect(stderr).toMatch(/keeps the layout and columns of 1.0.0-rc.5.*new destination/);
  expect(keysIn(files)).toEqual(keysOf(first, second));
  expect(directoriesOf(files)).toEqual(["2026-01-05", expect.stringMatching(/^2\d{3}-\d\d-\d\d$/)]);
  const latest = JSON.parse(fs.readFileSync(join(documents, "latest/0"), "utf8"));
  expect(latest).toMatchObject({ start: 2, end: 5, file: { markerId: expect.any(String) } });
});

test("without topic ids, the last record tells a recreated topic from an aged one", async () => {
  const { topic, files, create, toEnd } = await prepare();
  const prototype = Object.getPrototypeOf(client) as Client;
  const admin = Reflect.get(prototype, "admin");
  vi.spyOn(prototype, "admin").mockImplementation(function (this: Client) {
    const real = admin.call(this);
    const describeTopics = async (names: string[]) =>
      (await real.describeTopics(names)).map((each) => ({ ...each, topicId: `name:${topic}` }));
    return new Proxy(real, {
      get: (_, key) => (key === "describeTopics" ? describeTopics : Reflect.get(real, key)),
    });
  });
  const send = async (prefix: string, count: number) => {
    await using sender = new Client({ bootstrap: cluster.bootstrap });
    await sender.producer().sendMany(topic, numbered(prefix, count));
  };
  await send("a", 5);
  await toEnd();
  await client.admin().deleteRecords([{ topic, partition: 0, beforeOffset: 5 }]);
  await send("b", 5);
  expect(await toEnd()).toMatchObject({ exitCode: 0, stderr: "" });
  expect(await toEnd()).toMatchObject({ exitCode: 0, stderr: "" });

  await client.admin().deleteTopics([topic]);
  await create();
  await send("b", 30);
  const stderr = expect.stringContaining("deleted and created again");
  expect(await toEnd()).toMatchObject({ exitCode: 1, stderr });
  expect(keysIn(files)).toHaveLength(10);
});

test("files whose publication was retried are reported once", async () => {
  const { topic, toEnd } = await prepare();
  const records = numbered("a", 6).map((each, day) => ({ ...each, timestampMs: day * dayMs }));
  await client.producer().sendMany(topic, records);
  s3.useTestCredentials();
  const { handle } = new s3.MemoryS3();
  let failures = 3;
  const endpoint = await s3.serve(async (request) => {
    const isCompletion = request.method === "POST" && request.url.includes("uploadId");
    const fails = isCompletion && request.url.includes("01-03") && failures-- > 0;
    return fails ? s3.s3Error(503, "SlowDown") : handle(request);
  });
  const { stdout, stderr } = await toEnd("--to", `s3://lake?endpoint=${endpoint}`);
  expect(stderr).toContain("Retrying");
  expect(stdout).toContain("Exported 6 records in 6 files.");
});
