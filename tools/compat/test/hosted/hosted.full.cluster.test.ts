// What docs/sdk/hosted.md says was run. The brokers behind the gateway are Sordini's.
import { randomUUID } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, json, type SaslOptions, string } from "@sordini/client";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { topology } from "@sordini/streams";
import { apis, firstPrivateNumber } from "@sordini/wire";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { eventHubs, redpanda } from "./api-versions.ts";
import { Gateway, type Service } from "./gateway.ts";
import { confluentCloudTopics, onlyKeys, redpandaTopics } from "./topic-policies.ts";

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 2 });
});
afterAll(() => cluster.close());

const eventually = { timeout: 20_000 };
const password = "Endpoint=sb://shop.servicebus.windows.net/;SharedAccessKey=a+b/c=";
const plain: SaslOptions = { mechanism: "plain", username: "$ConnectionString", password };

async function connectTo(service: Partial<Service>, sasl = plain) {
  const gateway = new Gateway({
    mechanism: "PLAIN",
    principalOf: (message) => (message === `\0$ConnectionString\0${password}` ? "app" : null),
    maxVersions: redpanda,
    ...service,
  });
  const warnings: string[] = [];
  const ignore = () => {};
  const warn = (_: unknown, message: string) => void warnings.push(message);
  const logger = { debug: ignore, info: ignore, warn, error: ignore };
  const client = new Client({ ...(await gateway.listen(cluster.bootstrap)), sasl, logger });
  onTestFinished(async () => {
    await client.close({ timeoutMs: 0 });
    gateway.close();
    expect(gateway.violations).toEqual([]);
  });
  return { client, gateway, warnings };
}

async function createTopic(client: Client, { partitions = 1, replicationFactor = 1 } = {}) {
  const topic = { name: randomUUID(), key: string, value: string };
  await client.admin().createTopics([{ ...topic, partitions, replicationFactor }]);
  return topic;
}

async function read(client: Client, name: string, group = name) {
  await using consumer = client.consumer({
    group,
    autoCommitMs: 1_000,
    from: "earliest",
    stopAtEnd: true,
  });
  const values = [];
  for await (const { value } of consumer.subscribe({ name, value: string })) values.push(value);
  return values;
}

describe.each([
  ["Event Hubs", eventHubs],
  ["Redpanda", redpanda],
])("with the API versions of %s", (_name, maxVersions) => {
  test("a group resumes at its offsets, which the admin client reads and resets", async () => {
    const { client } = await connectTo({ maxVersions });
    const admin = client.admin();
    const name = randomUUID();
    await admin.createTopics([{ name, partitions: 1 }]);
    for (const value of ["a", "b"]) {
      await client.producer().send(name, { value });
      expect(await read(client, name)).toEqual([value]);
    }
    await expect(admin.describeCluster()).resolves.toHaveProperty("brokers.length", 2);
    await expect(admin.listTopics()).resolves.toContainEqual(expect.objectContaining({ name }));
    await expect(admin.describeTopics([name])).resolves.toMatchObject([{ name }]);
    await expect(admin.describeGroups([name])).resolves.toHaveLength(1);
    await expect(admin.describeGroupLag([name])).resolves.toHaveLength(1);
    await expect(admin.listGroupOffsets(name)).resolves.toMatchObject([{ offset: 2 }]);
    await admin.resetGroupOffsets(name, { to: "earliest", topics: [name] });
    expect(await read(client, name)).toEqual(["a", "b"]);
    await admin.deleteGroups([name]);
    await admin.deleteTopics([name]);
  });

  test("a producer and a consumer follow a partition to another broker", async () => {
    const { client } = await connectTo({ maxVersions });
    await using direct = new Client({ bootstrap: cluster.bootstrap });
    const topic = await createTopic(client);
    const producer = client.producer();
    const records = client.consumer({ from: "earliest" }).subscribe(topic)[Symbol.asyncIterator]();
    for (const { nodeId } of [...cluster.nodes, ...cluster.nodes]) {
      const admin = direct.admin();
      await admin.movePartitions([{ topic: topic.name, partition: 0, replicas: [nodeId] }]);
      await expect
        .poll(() => admin.describeTopics([topic.name]), eventually)
        .toMatchObject([{ partitions: [{ replicas: [nodeId] }] }]);
      await producer.send(topic, { value: `${nodeId}` });
      expect((await records.next()).value?.value).toBe(`${nodeId}`);
    }
  });

  test("a job queue is refused", async () => {
    const { client } = await connectTo({ maxVersions });
    const working = client.queue(await createTopic(client), { group: "workers" }).run(() => {});
    await expect(working).rejects.toMatchObject({ code: "UNSUPPORTED_VERSION" });
  });
});

test("a busy producer stays below the request size at which Event Hubs disconnects", async () => {
  const { client } = await connectTo({ maxVersions: eventHubs, requestBytesMax: 1_046_528 });
  const topic = await createTopic(client, { partitions: 12 });
  const value = "x".repeat(261_900);
  const records = Array.from({ length: 24 }, (_, index) => ({ value, partition: index % 12 }));
  await client.producer({ deliveryTimeoutMs: 10_000 }).sendMany(topic, records);
});

const retentionKeys = ["cleanup.policy", "retention.ms", "retention.bytes"];

test.each([
  ["Redpanda", redpandaTopics, { omittedCount: 0, batchMiB: 32 }],
  ["Confluent Cloud", confluentCloudTopics, { omittedCount: 0, batchMiB: 8 }],
  [
    "a service that allows only retention",
    onlyKeys(...retentionKeys),
    { omittedCount: 8, batchMiB: 1 },
  ],
])("transactions and Streams work with the topics of %s", async (_name, topics, expected) => {
  const { client, warnings } = await connectTo({ topics });
  const [words, totals] = [await createTopic(client), await createTopic(client)];
  const producer = client.producer({ transactionalId: "writer" });
  for (const end of ["commit", "abort", "commit"] as const) {
    const tx = await producer.transaction();
    await tx.send(words, { value: "a" });
    await tx[end]();
  }
  const stateDir = await mkdtemp(join(tmpdir(), "sordini-hosted-"));
  onTestFinished(() => rm(stateDir, { recursive: true }));
  const counter = topology(`counter-${words.name}`, ({ stream }) => {
    stream(words)
      .keyBy("by-word", (word) => word)
      .count("counts")
      .to({ ...totals, value: json<number>() });
  });
  for (const total of ["2", "3"]) {
    await using app = await counter.start(client, { stateDir });
    await expect.poll(() => read(client, totals.name), eventually).toContain(total);
    await app.close();
    await client.producer().send(words, { value: "a" });
  }
  const omitted = new Set(warnings.flatMap((each) => /refuses ([\w.]+)=/.exec(each)?.[1] ?? []));
  const names = (await client.admin().listTopics()).map((each) => each.name);
  const name = names.find((each) => each.includes(words.name) && each.endsWith("-changelog"))!;
  const [changelog] = await client.admin().describeConfigs([{ type: "topic", name }]);
  const { value } = changelog!.entries.find(({ key }) => key === "max.message.bytes")!;
  expect({ omittedCount: omitted.size, batchMiB: Number(value) >> 20 }).toEqual(expected);
});

test("Streams does not start without a setting that keeps its records", async () => {
  const { client } = await connectTo({ topics: onlyKeys("cleanup.policy") });
  const [from, to] = [await createTopic(client), await createTopic(client)];
  const stateDir = await mkdtemp(join(tmpdir(), "sordini-hosted-"));
  onTestFinished(() => rm(stateDir, { recursive: true }));
  const copier = topology("copier", ({ stream }) => void stream(from).to(to));
  await expect(copier.start(client, { stateDir })).rejects.toThrow("not allow retention.ms=-1");
});

test("a dead-letter topic stays within the size limit of Confluent Cloud", async () => {
  const kafka = Object.entries(apis).filter(([, { key }]) => key < firstPrivateNumber);
  const maxVersions = Object.fromEntries(kafka.map(([name, api]) => [name, api.versions[1]]));
  const { client, warnings } = await connectTo({
    maxVersions,
    metadataVersion: 29,
    topics: confluentCloudTopics,
  });
  const [name, key, value] = [randomUUID(), "max.message.bytes", `${8 << 20}`];
  await client.admin().createTopics([{ name, partitions: 1, config: { [key]: value } }]);
  const jobs = client.queue({ name, value: string });
  const deadLetter = `dlq.${name}`;
  const stop = new AbortController();
  const working = jobs.run(() => {}, { deadLetter, signal: stop.signal });
  await expect.poll(() => warnings.join(), eventually).toContain(`refuses ${key}`);
  stop.abort();
  await expect(working).rejects.toBe(stop.signal.reason);
  const [letters] = await client.admin().describeConfigs([{ type: "topic", name: deadLetter }]);
  expect(letters?.entries).toContainEqual(expect.objectContaining({ key, value }));
});

test("a token carries the extensions that Confluent Cloud requires", async () => {
  const extensions = { logicalCluster: "lkc-1", identityPoolId: "pool-2" };
  const expected = "n,,\x01auth=Bearer t\x01logicalCluster=lkc-1\x01identityPoolId=pool-2\x01\x01";
  const { client } = await connectTo(
    { mechanism: "OAUTHBEARER", principalOf: (message) => (message === expected ? "app" : null) },
    { mechanism: "oauthbearer", token: "t", extensions },
  );
  await createTopic(client);
});

test("a renewal that MSK refuses for its new session name loses and repeats nothing", async () => {
  const { client, gateway } = await connectTo(
    { mechanism: "OAUTHBEARER", principalOf: (message) => message, sessionLifetimeMs: 3_000 },
    { mechanism: "oauthbearer", token: () => randomUUID() },
  );
  const topic = await createTopic(client);
  const producer = client.producer();
  const consumer = client.consumer({ group: topic.name, autoCommitMs: 1_000, from: "earliest" });
  const records = consumer.subscribe(topic)[Symbol.asyncIterator]();
  for (let count = 0; gateway.renewals.refused < 5; count++) {
    await producer.send(topic, { value: `${count}` });
    expect((await records.next()).value?.value).toBe(`${count}`);
  }
});
