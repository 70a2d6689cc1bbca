import { Client, type NewTopic } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";

// A node's own work causes no election and costs no broker its session, however much one request
// asks for. With 0.1 each of these did one or the other.

let cluster: Cluster;
let client: Client;
/** Whatever says that a controller lost its office, or a broker its session. */
const upsets: string[] = [];

beforeAll(async () => {
  let hasStarted = false;
  cluster = await startCluster({
    // Longer than by default, since other tests take this machine's cores at the same time.
    settings: { "controller.quorum.election.timeout.ms": "1000" },
    onLogLine: (nodeId, line) => {
      if (hasStarted && isUpset(line)) upsets.push(`node ${nodeId}: ${line}`);
    },
  });
  client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([topic("first", 1)]);
  hasStarted = true;
}, 60_000);

afterAll(async () => {
  await client.close();
  await cluster.close();
});

function isUpset(line: string): boolean {
  return (
    line.includes("No longer the active controller") ||
    line.includes("Fencing a broker whose session has ended") ||
    line.includes("session with the active controller")
  );
}

function topic(name: string, partitions: number): NewTopic {
  return { name, partitions, replicationFactor: 3 };
}

async function withoutUpset(work: () => Promise<unknown>): Promise<void> {
  upsets.length = 0;
  const before = await client.admin().describeQuorum();
  await work();
  const after = await client.admin().describeQuorum();
  expect(upsets).toEqual([]);
  expect(after.leaderEpoch).toBe(before.leaderEpoch);
}

test("3,000 partitions of one topic cause no election", async () => {
  await withoutUpset(() => client.admin().createTopics([topic("wide", 3_000)]));
}, 60_000);

test("2,000 topics in one request cause no election", async () => {
  const topics = Array.from({ length: 2_000 }, (_, i) => topic(`many-${i}`, 1));
  await withoutUpset(() => client.admin().createTopics(topics));
}, 60_000);

test("500 requests at once cause no election", async () => {
  const names = Array.from({ length: 500 }, (_, i) => `each-${i}`);
  await withoutUpset(() =>
    Promise.all(names.map((name) => client.admin().createTopics([topic(name, 1)]))),
  );
}, 60_000);

test("and 5,501 deleted partitions do not, either", async () => {
  const listed = await client.admin().listTopics();
  await withoutUpset(() => client.admin().deleteTopics(listed.map(({ name }) => name)));
}, 60_000);
