import { spawnSync } from "node:child_process";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Conversation } from "./conversation.ts";

// Fetching from followers (KIP-392). Each of three brokers has its own rack and a replica.

const selector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
const topic = "flights";
const values = Array.from({ length: 20 }, (_, i) => `value ${i}`);
let cluster: Cluster;
let addresses: readonly string[];

beforeAll(async () => {
  cluster = await startCluster({
    settings: { "replica.selector.class": selector },
    nodeSettings: (nodeId) => ({ "broker.rack": `rack-${nodeId}` }),
  });
  addresses = cluster.bootstrap.split(",");
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: topic, assignments: [{ partition: 0, replicas: [1, 2, 3] }] }]);
  await using producer = client.producer();
  await producer.sendMany(
    topic,
    values.map((value) => ({ value })),
  );
});
afterAll(() => cluster.close());

async function fetchAt(nodeId: number, rackId: string) {
  const broker = await Conversation.open(addresses[nodeId - 1] as string);
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 << 20 }];
  const request = { maxWaitMs: 500, minBytes: 1, topics: [{ topic, partitions }], rackId };
  const { responses } = await broker.send(apis.fetch, 11, { sessionId: 0, ...request });
  broker.close();
  return responses[0]?.partitions[0];
}

test("the leader redirects a consumer to the replica in its rack", async () => {
  const fetchAtLeader = () => fetchAt(1, "rack-2");
  await expect.poll(fetchAtLeader).toMatchObject({ errorCode: 0, preferredReadReplica: 2 });
  expect((await fetchAtLeader())?.records).toHaveLength(0);
  const served = await fetchAt(2, "rack-2");
  expect(served).toMatchObject({ errorCode: 0, preferredReadReplica: -1, highWatermark: 20 });
  expect(served?.records?.length).toBeGreaterThan(0);
});

const kcat = (...words: readonly string[]) => spawnSync("kcat", words, { encoding: "utf8" });

test.skipIf(kcat("-V").status !== 0)("kcat fetches from the follower in its rack", () => {
  const all = ["-C", "-e", "-b", cluster.bootstrap, "-t", topic, "-p", "0", "-o", "beginning"];
  const { stdout, stderr } = kcat(...all, "-X", "client.rack=rack-3", "-X", "debug=topic");
  expect(stdout.trimEnd().split("\n")).toEqual(values);
  expect(stderr).toContain("migrating from broker 1 to 3 (leader is 1)");
});
