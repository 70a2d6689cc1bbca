import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Conversation } from "./conversation.ts";

let cluster: Cluster;
let client: Client;
let broker: Conversation;

beforeAll(async () => {
  const settings = {
    "controller.quota.window.num": "5",
    "controller.quota.window.size.seconds": "1000",
  };
  cluster = await startCluster({ brokers: 1, settings });
  client = new Client({ bootstrap: cluster.bootstrap });
  broker = await Conversation.open(cluster.bootstrap);
});
afterAll(async () => {
  broker.close();
  await client.close();
  await cluster.close();
});

test("Kafka's protocol and the SDK manage the same quotas", async () => {
  const entity = [
    { entityType: "user", entityName: "alice" },
    { entityType: "client-id", entityName: null },
  ];
  const set = (key: string, value: number) => ({ key, value, remove: false });
  const entries = [
    { entity, ops: [set("request_percentage", 12.5), set("producer_byte_rate", 1_000)] },
    { entity: entity.slice(1), ops: [set("request_percentage", Number.NaN)] },
  ];
  const altered = await broker.send(apis.alterClientQuotas, 1, { entries, validateOnly: false });
  // As in Kafka, a response lists the client id before the user.
  const sorted = entity.toReversed();
  expect(altered.entries).toMatchObject([{ entity: sorted, errorCode: 0 }, { errorCode: 42 }]);

  const admin = client.admin();
  const alice = { user: "alice", clientId: null };
  expect(await admin.describeQuotas({ user: "alice" })).toEqual([
    { entity: alice, limits: { requestPercentage: 12.5, producerByteRate: 1_000 } },
  ]);
  await admin.alterQuotas([{ entity: alice, limits: { producerByteRate: null } }]);
  const invalid = admin.alterQuotas([{ entity: alice, limits: { connectionCreationRate: 1 } }]);
  await expect(invalid).rejects.toMatchObject({ code: "INVALID_REQUEST" });

  const components = [{ entityType: "client-id", matchType: 1, match: null }];
  const described = await broker.send(apis.describeClientQuotas, 0, { components, strict: false });
  expect(described.entries).toEqual([
    { entity: sorted, values: [{ key: "request_percentage", value: 12.5 }] },
  ]);
});

test("the controller.quota.window settings size the burst of mutations (KIP-599)", async () => {
  const setRate = (controllerMutationRate: number | null) =>
    client.admin().alterQuotas([{ entity: { user: null }, limits: { controllerMutationRate } }]);
  const create = (name: string) => {
    const topics = [{ name, numPartitions: 4, replicationFactor: 1, assignments: [], configs: [] }];
    return broker.send(apis.createTopics, 7, { topics, timeoutMs: 30_000 });
  };
  // Five windows of 1,000 seconds allow five partitions at once.
  await setRate(0.001);
  expect(await create("first")).toMatchObject({ throttleTimeMs: 0, topics: [{ errorCode: 0 }] });
  expect((await create("second")).throttleTimeMs).toBeGreaterThan(0);
  await setRate(null);
});

test("connections over an address's rate are closed until the quota is removed", async () => {
  const isServed = async (): Promise<boolean> => {
    let connection: Conversation | undefined;
    try {
      connection = await Conversation.open(cluster.bootstrap);
      return (await connection.send(apis.apiVersions, 0, {})).errorCode === 0;
    } catch {
      return false;
    } finally {
      connection?.close();
    }
  };
  const setRate = (connectionCreationRate: number | null) =>
    client.admin().alterQuotas([{ entity: { ip: null }, limits: { connectionCreationRate } }]);
  await setRate(1);
  const served = await Promise.all(Array.from({ length: 30 }, isServed));
  expect(served.filter(Boolean).length).toBeGreaterThanOrEqual(10);
  expect(served).toContain(false);
  await setRate(null);
  expect(await Promise.all(Array.from({ length: 30 }, isServed))).not.toContain(false);
});
