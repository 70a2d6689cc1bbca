// A preview may stay open for a long time before it is confirmed.

import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";

let cluster: Cluster;
let client: Client;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, http: true });
  client = new Client(cluster.clientOptions);
});
afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

test("a reset is refused after its topic has been created again", async () => {
  await create("orders", 5);
  const topics = [{ topic: "orders", partitions: [] }];
  const offsets = await call("groups.previewReset", { group: "billing", to: "latest", topics });
  const target = await call("topics.identify", { topics: ["orders"] });
  await client.admin().deleteTopics(["orders"]);
  await create("orders", 9);
  await expect(call("groups.reset", { group: "billing", offsets, target })).rejects.toThrow(
    "created again",
  );
  expect(await client.admin().listGroupOffsets("billing")).toEqual([]);
});

test("a purge does not bring back the jobs that were finished after its preview", async () => {
  const plan = await previewPurge("mails");
  await fill("mails", 4);
  await client.admin().resetQueue("mails", { to: "latest", topics: ["mails"] });
  await expect(call("queues.purge", plan)).rejects.toThrow("has changed from 0 to 9");
  expect(await client.admin().describeQueue("mails")).toMatchObject({ unfinished: 0 });
});

test("a purge is refused after its topic has been created again", async () => {
  const plan = await previewPurge("hooks");
  await client.admin().deleteTopics(["hooks"]);
  await create("hooks", 9);
  await client.admin().resetQueue("hooks", { to: "earliest", topics: ["hooks"] });
  await expect(call("queues.purge", plan)).rejects.toThrow("created again");
  expect(await client.admin().describeQueue("hooks")).toMatchObject({ unfinished: 9 });
});

test("a change without the identity of its target is refused", async () => {
  await create("bare", 1);
  const input = { topic: "bare", key: "retention.ms", value: "1s" };
  await expect(call("topics.setConfig", input)).rejects.toThrow(/target.* is invalid/);
});

const queue = { group: "left-out", topic: "left-out" };
const rows = [{ topic: "left-out", partition: 0, offset: 0, previousOffset: null }];
test.each([
  ["topics.setConfig", { topic: "left-out", key: "retention.ms", value: "1s" }],
  ["groups.reset", { group: "g", offsets: rows }],
  ["groups.deleteOffsets", { group: "g", topics: [{ topic: "left-out", partitions: [] }] }],
  ["jobs.change", { queue, id: "1", action: "remove" }],
  ["queues.purge", { group: "g", topics: [], offsets: rows, dead: 0 }],
  ["moves.cancel", { partitions: ["left-out"] }],
])("%s is refused if its target leaves out the topic", async (name, input) => {
  const target = { topics: [], offsets: [] };
  await expect(call(name, { ...input, target })).rejects.toThrow(/lacks the topic .{2}left-out/);
});

test("a redrive needs the identity of its destinations", async () => {
  await create("letters", 1);
  const target = await call("topics.identify", { topics: ["letters"] });
  for (const input of [{ to: "other", allowedTopics: [] }, { allowedTopics: ["other"] }]) {
    const redrive = call("messages.redrive", { topic: "letters", target, ...input });
    await expect(redrive).rejects.toThrow(/lacks the topic .{2}other/);
  }
});

test("a group that was created again is neither reset nor deleted", async () => {
  await create("visits", 5);
  const admin = client.admin();
  const group = "counter";
  await admin.resetGroupOffsets(group, { to: 1, topics: ["visits"] });
  const plan = await call("groups.previewReset", { group, to: "latest", topics: null });
  const target = { ...(await call("topics.identify", { topics: ["visits"] })), offsets: null };
  await admin.deleteGroups([group]);
  await admin.resetGroupOffsets(group, { to: 2, topics: ["visits"] });
  await expect(call("groups.reset", { group, offsets: plan, target })).rejects.toThrow("1 to 2");
  await expect(call("groups.delete", { group, target })).rejects.toThrow("lacks the offsets");
  expect(await admin.listGroupOffsets(group)).toMatchObject([{ offset: 2 }]);
});

test("a subject or version that was registered again is not deleted", async () => {
  const registry = client.schemaRegistry();
  const subject = "notes-value";
  const register = (type: string) =>
    registry.register(subject, { schemaType: "AVRO", schema: `"${type}"`, references: [] });
  const remove = (target: object, version?: number) =>
    call("schemas.delete", { subject, version, permanent: false, target });
  const first = await register("string");
  await registry.deleteSubject(subject);
  await register("int");
  await expect(remove(first)).rejects.toThrow("registered");
  await registry.deleteSubject(subject);
  await registry.deleteSubject(subject, { permanent: true });
  const last = await register("long");
  await expect(remove(first)).rejects.toThrow("registered");
  await expect(remove(first, last.version)).rejects.toThrow("registered");
  expect(await registry.listVersions(subject)).toEqual([last.version]);
  await remove(last);
  expect(await registry.listSubjects()).toEqual([]);
});

test("a deletion by id spares a later topic of that name", async () => {
  const admin = client.admin();
  await create("twice", 1);
  const first = await admin.describeTopics(["twice"]);
  await admin.deleteTopics(first);
  await create("twice", 1);
  await expect(admin.deleteTopics(first)).rejects.toMatchObject({ code: "UNKNOWN_TOPIC_ID" });
  expect(await admin.describeTopics(["twice"])).toHaveLength(1);
});

async function previewPurge(topic: string): Promise<object> {
  await create(topic, 5);
  await client.admin().resetQueue(topic, { to: "earliest", topics: [topic] });
  const scope = { group: topic, topics: [topic] };
  const target = await call("topics.identify", scope);
  return { ...scope, target, ...(await call("queues.previewPurge", scope)) };
}

async function create(topic: string, count: number): Promise<void> {
  await client.admin().createTopics([{ name: topic, partitions: 1 }]);
  await fill(topic, count);
}

async function fill(topic: string, length: number): Promise<void> {
  await using producer = client.producer();
  const records = Array.from({ length }, () => ({ value: "job" }));
  await producer.sendMany(topic, records);
}

async function call(name: string, input: object): Promise<object> {
  const response = await fetch(`${cluster.node(1).httpUrl}/ui/api/${name}`, {
    method: "POST",
    headers: { "X-Sordini-Console": "1" },
    body: JSON.stringify(input),
  });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as object;
}
