import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Admin, Client, type SordiniError } from "../../src/index.ts";

const topic = "surveyed";
const patiently = { timeout: 20_000 };
const anyNumber: unknown = expect.any(Number);
let cluster: TestCluster;
let client: Client;
let admin: Admin;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client(cluster.clientOptions);
  admin = client.admin();
  const config = { "min.insync.replicas": "1" };
  await admin.createTopics([{ name: topic, partitions: 1, replicationFactor: 1, config }]);
  const producer = client.producer();
  await Promise.all(["a", "b", "c"].map((value) => producer.send(topic, { value })));
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await cluster?.close();
});

test("the lag of groups is described, and summarized by group and by topic", async () => {
  await admin.resetGroupOffsets("behind", { topics: [topic], to: "earliest" });
  await admin.resetGroupOffsets("done", { topics: [topic], to: "latest" });
  const [described] = await admin.describeGroupLag(["behind"]);
  expect(described?.partitions).toMatchObject([{ offset: 0, endOffset: 3, lag: 3 }]);
  expect((await admin.summarizeGroups({ topic })).groups).toMatchObject([
    { group: "behind", members: 0, lag: 3, lagMs: isKafka ? null : anyNumber },
    { group: "done", members: 0, lag: 0, lagMs: 0 },
  ]);
  const summary = (await admin.summarizeTopics()).topics.find(({ name }) => name === topic);
  expect(summary).toMatchObject({ state: "online", lag: 3, sizeBytes: anyNumber });
});

test("the cluster is healthy, and the broker of an only replica cannot stop", async () => {
  const health = () => admin.checkHealth({ maxDiskUsedPercent: 100 });
  await expect.poll(health, patiently).toMatchObject({ status: "healthy" });
  const [described] = await admin.describeTopics([topic]);
  const { obstacles } = await admin.checkStop(described?.partitions[0]?.replicas[0] ?? -1);
  expect(obstacles.map(({ code }) => code)).toContain("partitions-offline");
  await expect(admin.checkStop(999)).rejects.toThrow("Node 999 not found");
  expect(await admin.listMoves()).toEqual([]);
});

test.each<[string, () => Promise<unknown>]>([
  ["event log", () => admin.listEvents()],
  ["traffic", () => admin.describeTraffic()],
  ["connections", () => admin.listConnections()],
  ["Balancing", () => admin.startBalancing({ validateOnly: true })],
  ["Balancing", () => admin.waitForBalancing()],
  ["maintenance", () => admin.endMaintenance(cluster.nodes[0]?.nodeId ?? -1)],
  ["replication factor", () => admin.alterReplicationFactor(topic, 1)],
  ["schemaRegistry: { url }", () => client.schemaRegistry().listSubjects()],
])("a call works on Sordini, and its error on Kafka names %j", async (feature, call) => {
  expect(await admin.isSordini()).toBe(!isKafka);
  const outcome = await call().then(
    () => "success",
    (error: SordiniError) => [error.code, error.message],
  );
  const refusal = ["UNSUPPORTED_VERSION", expect.stringContaining(feature)];
  expect(outcome).toEqual(isKafka ? refusal : "success");
});
