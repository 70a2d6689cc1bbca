import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, string } from "@sordini/client";
import { topology } from "@sordini/streams";
import { type ClusterUser, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { runInProcess } from "./support/console.ts";

// A check must not take a list that ACLs have filtered for complete. Each user owns the names that
// start with "shop.", and the app "bank.counter" reads the topic "shop.orders".

const settings = {
  "offsets.topic.num.partitions": "1",
  "transaction.state.log.num.partitions": "1",
};
const startSecured = () => startCluster({ brokers: 1, secure: true, settings });
const app = "bank.counter";

let cluster: Awaited<ReturnType<typeof startSecured>>;
let client: Client;

beforeAll(async () => {
  cluster = await startSecured();
  client = new Client(cluster.clientOptions);
});
afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

function commandsOf({ name, password }: ClusterUser) {
  const login = ["--tls-ca", cluster.security.caFile, "--sasl-user", name];
  const environment = { SORDINI_SASL_PASSWORD: password ?? "" };
  return async (line: string) => {
    const options = { bootstrap: cluster.bootstrap, environment };
    const { exitCode, stderr } = await runInProcess([...login, ...line.split(" ")], options);
    return { exitCode, stderr };
  };
}

async function newUser(name: string, ...grants: string[]) {
  const user = await cluster.security.createUser(name);
  const operator = commandsOf(cluster.security.admin);
  for (const grant of ["--topic shop. --group shop. --prefixed --operation all", ...grants]) {
    expect(await operator(`acl allow ${name} ${grant}`)).toMatchObject({ exitCode: 0 });
  }
  return commandsOf(user);
}

async function createWithRecord(name: string, key: string | null): Promise<void> {
  await client.admin().createTopics([{ name, partitions: 1 }]);
  await using producer = client.producer();
  await producer.send(name, { key, value: "x" });
}

let hasRun: Promise<void> | undefined;

async function runApp(): Promise<void> {
  await createWithRecord("shop.orders", "ada");
  const stateDir = await mkdtemp(join(tmpdir(), "sordini-hidden-"));
  onTestFinished(() => rm(stateDir, { recursive: true }));
  const counter = topology(app, ({ stream }) => ({
    counts: stream({ name: "shop.orders", key: string }).count("counts"),
  }));
  await using _running = await counter.start(client, { stateDir });
  await expect.poll(() => client.admin().listGroupOffsets(app)).toMatchObject([{ offset: 1 }]);
}

const stopped = (text: RegExp) => ({ exitCode: 1, stderr: expect.stringMatching(text) });
const seesCluster = "--cluster --operation describe";
const seesGroups = "--group * --operation describe";

test.each([
  ["owner", [], /Describe on the cluster.*--yes/s],
  ["lister", [seesCluster], /lag of some groups is unknown.*--yes/s],
  ["watcher", [seesCluster, seesGroups], /Cannot tell whether group "bank.counter" .*--yes/s],
])("more partitions need --yes from the %s", async (name, grants, text) => {
  await (hasRun ??= runApp());
  const run = await newUser(name, ...grants);
  const result = await run("topic alter shop.orders -p 2");
  expect(result).toEqual(stopped(text));
  expect(result.stderr.includes("bank")).toBe(name !== "owner");
});

test("more partitions need no --yes without keys, or if every reader is known", async () => {
  await createWithRecord("shop.logs", null);
  await createWithRecord("shop.unread", "ada");
  const [owner, watcher] = [await newUser("logger"), await newUser("w2", seesCluster, seesGroups)];
  expect(await owner("topic alter shop.logs -p 2")).toEqual({ exitCode: 0, stderr: "" });
  expect(await watcher("topic alter shop.unread -p 2")).toEqual({ exitCode: 0, stderr: "" });
  expect(await owner("topic alter shop.unread -p 3 --yes")).toMatchObject({ exitCode: 0 });
});

test("unread keys need --yes, even if the latest records have none", async () => {
  await createWithRecord("shop.mixed", "ada");
  await client.admin().resetGroupOffsets("shop.slow", { to: "earliest", topics: ["shop.mixed"] });
  await client.producer().sendMany(
    "shop.mixed",
    Array.from({ length: 200 }, () => ({ value: "tick" })),
  );
  const run = commandsOf(cluster.security.admin);
  expect(await run("topic alter shop.mixed -p 2")).toEqual(stopped(/unfinished records/));
});

test("a hidden app needs --yes even if its topic has no keys", async () => {
  await createWithRecord("shop.clicks", null);
  const stateDir = await mkdtemp(join(tmpdir(), "sordini-hidden-"));
  onTestFinished(() => rm(stateDir, { recursive: true }));
  const counter = topology("bank.clicks", ({ stream }) => ({
    counts: stream({ name: "shop.clicks" })
      .keyBy("all", () => "all")
      .count("counts"),
  }));
  await using _running = await counter.start(client, { stateDir });
  await expect.poll(() => client.admin().listGroupOffsets("bank.clicks")).not.toEqual([]);
  const run = await newUser("w3", seesCluster, seesGroups);
  const text = /Cannot tell whether group "bank.clicks" .*--yes/s;
  await expect
    .poll(() => run("topic alter shop.clicks -p 2 --dry-run"))
    .toMatchObject({ stderr: expect.stringContaining("bank.clicks") });
  expect(await run("topic alter shop.clicks -p 2")).toEqual(stopped(text));
});

test("deleting the changelog of a hidden app needs --yes", async () => {
  await (hasRun ??= runApp());
  const changelog = `${app}-counts-changelog`;
  const run = await newUser("cleaner", `--topic ${changelog} --operation delete`);
  expect(await run(`topic delete ${changelog}`)).toEqual(stopped(/Cannot tell.*--yes/s));
});

test("the group of a hidden app keeps its offsets", async () => {
  await (hasRun ??= runApp());
  const run = await newUser("resetter", `--group ${app} --operation all`);
  const reset = `group reset ${app} --topic shop.orders --to earliest`;
  expect(await run(reset)).toEqual(stopped(/belongs to a Streams app/));
  expect(await run(`group delete ${app}`)).toEqual(stopped(/belongs to a Streams app/));
  const deletion = `group delete-offsets ${app} --topic shop.orders`;
  expect(await run(deletion)).toEqual(stopped(/bank.counter-streams-status/));
  await client.admin().resetGroupOffsets("shop.plain", { to: "latest", topics: ["shop.orders"] });
  expect(await run("group delete shop.plain")).toMatchObject({ exitCode: 0 });
});

test("cluster wait does not vouch for hidden topics", async () => {
  await createWithRecord("bank.ledger", null);
  const run = await newUser("waiter", seesCluster);
  const warned = { exitCode: 0, stderr: expect.stringMatching(/replicas?, .*not checked/) };
  expect(await run("cluster wait")).toEqual(warned);
  expect(await commandsOf(cluster.security.admin)("cluster wait")).toEqual({
    exitCode: 0,
    stderr: "",
  });
});
