import { Client } from "@sordini/client";
import { topology } from "@sordini/streams";
import { planOf, prepareApp } from "@sordini/streams/internal";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runInProcess } from "./support/console.ts";

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 1,
    http: true,
    settings: {
      "offsets.topic.num.partitions": "1",
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": "User:ANONYMOUS",
    },
  });
  client = new Client({ bootstrap: cluster.bootstrap });
});
afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

async function run(line: string) {
  const result = await runInProcess(line.split(" "), { bootstrap: cluster.bootstrap, stdin: "" });
  // On a busy machine, a command reports that it is waiting.
  const stderr = result.stderr.replaceAll(/^sordini: waiting for .*\n/gm, "");
  return { exitCode: result.exitCode, stderr };
}

const kafka = (tool: string, flags: string) =>
  run(`kafka ${tool} --bootstrap-server ${cluster.bootstrap} ${flags}`);
const quiet = { exitCode: 0, stderr: "" };
const saying = (exitCode: number, text: RegExp) => ({
  exitCode,
  stderr: expect.stringMatching(text),
});

async function send(topic: string): Promise<void> {
  await using producer = client.producer();
  await producer.send(topic, { key: "ada", value: "x" });
}

async function partitionsOf(topic: string): Promise<number | undefined> {
  return (await client.admin().listTopics()).find(({ name }) => name === topic)?.partitions;
}

test("more partitions in a compacted topic need --yes once it has records", async () => {
  await run("topic create contacts -p 1 -c cleanup.policy=compact");
  expect(await run("topic alter contacts -p 2")).toEqual(quiet);
  await send("contacts");
  expect(await run("topic alter contacts -p 3")).toEqual(saying(1, /compacted.*--yes/s));
  expect(await run("topic alter contacts -p 3 --dry-run")).toEqual(saying(0, /compacted/));
  expect((await run("topic alter contacts -p 1")).stderr).not.toContain("--yes");
  expect(await partitionsOf("contacts")).toBe(2);
  expect(await run("topic alter contacts -p 3 --yes")).toEqual(saying(0, /compacted/));
  expect(await partitionsOf("contacts")).toBe(3);
});

test("more partitions need --yes if the same command compacts the topic", async () => {
  await run("topic create prices -p 1");
  await send("prices");
  const both = "topic alter prices -p 3 -c cleanup.policy=compact";
  expect(await run(both)).toEqual(saying(1, /compacted/));
  expect(await run("topic alter prices -p 2")).toEqual(quiet);
});

test("more partitions need --yes only while a group has unfinished records", async () => {
  const topics = ["receipts"];
  await run("topic create receipts -p 1");
  await send("receipts");
  await client.admin().resetGroupOffsets("mailer", { to: "earliest", topics });
  await client.admin().resetGroupOffsets("audit", { to: "latest", topics });
  const risk = /^Group "mailer" has unfinished records.*keys.*out of order/;
  expect(await run("topic alter receipts -p 2 --dry-run")).toEqual(saying(0, risk));
  expect(await run("topic alter receipts -p 2")).toEqual(saying(1, risk));
  expect(await partitionsOf("receipts")).toBe(1);
  await client.admin().resetGroupOffsets("mailer", { to: "latest", topics });
  expect(await run("topic alter receipts -p 2")).toEqual(quiet);
});

test("more partitions need no --yes if the records have no keys", async () => {
  await run("topic create lines -p 1");
  await using producer = client.producer();
  await producer.send("lines", { value: "x" });
  await client.admin().resetGroupOffsets("indexer", { to: "earliest", topics: ["lines"] });
  expect(await run("topic alter lines -p 2")).toEqual(quiet);
  await send("lines");
  expect(await run("topic alter lines -p 3")).toEqual(saying(1, /"indexer" has unfinished/));
});

test("deleting a changelog needs --yes, unless only its name is that of one", async () => {
  for (const name of ["orders", "java-totals-changelog", "product-news-changelog"]) {
    await run(`topic create ${name}`);
  }
  const shop = topology("shop", ({ stream }) => ({ counts: stream("orders").count("counts") }));
  await prepareApp(client, planOf(shop), { newSecret: () => "secret", clock: { wallMs: () => 0 } });
  await client.admin().resetGroupOffsets("java", { to: "latest", topics: ["orders"] });

  const own = "topic delete orders shop-counts-changelog";
  expect(await run(own)).toEqual(saying(1, /sordini streams reset shop.*Nothing was deleted/s));
  expect(await partitionsOf("orders")).toBeDefined();
  expect(await run("topic delete java-totals-changelog")).toEqual(saying(1, /app "java"/));
  expect(await run("topic delete product-news-changelog")).toEqual(quiet);
  expect(await run(`${own} --yes`)).toEqual(saying(0, /is a changelog/));
  expect(await partitionsOf("shop-counts-changelog")).toBeUndefined();
});

test("only Kafka's tool creates an ACL that denies nothing, and it can be deleted", async () => {
  const admin = client.admin();
  const allow = { principal: "User:intern", operation: "read", resourceType: "group" } as const;
  const deny = { ...allow, permission: "deny", resourceName: "hr-*" } as const;
  await expect(admin.createAcls([{ ...allow, resourceName: "*" }, deny])).rejects.toMatchObject({
    code: "INVALID_REQUEST",
    message: expect.stringContaining("is no wildcard"),
  });
  expect(await admin.describeAcls()).toEqual([]);

  const flags = "--add --deny-principal User:intern --operation Read --topic hr-* --group hr-*";
  expect(await kafka("acls", flags)).toEqual(saying(0, /^WARN The \* in the/));
  expect(await admin.describeAcls()).toHaveLength(2);
  expect(await run("acl delete --topic hr-* --group hr-*")).toEqual(quiet);
  expect(await admin.describeAcls()).toEqual([]);
});

test("a mistaken name is refused for a new user, but not for an existing one", async () => {
  const admin = client.admin();
  const password = "a long password";
  await expect(admin.setUser({ name: "ada ", password })).rejects.toThrow("ends with a space");
  await expect(admin.setUser({ name: "ops-*", password })).rejects.toThrow("is no wildcard");
  const flags = "--alter --user ops-* --add-config SCRAM-SHA-256=[password=secret]";
  expect(await kafka("configs", flags)).toEqual(saying(0, /^WARN The \* in the user/));
  await admin.setUser({ name: "ops-*", password });
  await admin.deleteUser("ops-*");
  expect(await admin.describeUsers()).toEqual([]);
});

test("a mistaken name is refused for a new subject, except in the REST API", async () => {
  const registry = client.schemaRegistry();
  const schema = '"string"';
  const refusal = { code: "INVALID_SUBJECT" };
  await expect(registry.register("a-value ", { schema })).rejects.toMatchObject(refusal);
  await expect(registry.setCompatibility("a-*", "FULL")).rejects.toMatchObject(refusal);
  const response = await fetch(new URL("subjects/a-*/versions", cluster.node(1).httpUrl), {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ schema }),
  });
  expect(await response.json()).toMatchObject({ id: 1 });
  await registry.setCompatibility("a-*", "NONE");
  expect(await registry.register("a-*", { schema: '"int"' })).toMatchObject({ version: 2 });

  expect(await run("topic delete _schemas --yes")).toEqual(saying(1, /sordini schema delete/));
  expect(await run("schema delete a-*")).toEqual(quiet);
  expect(await run("topic delete _schemas")).toEqual(quiet);
});
