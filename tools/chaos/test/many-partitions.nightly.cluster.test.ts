import { Client, type NewTopic } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";

// However large a request is, processing it must not cause an election or expire a broker's
// session. In version 0.1, each of these requests did one or the other.

let cluster: Cluster;
let client: Client;
/** Log lines that report a lost controller leadership or a lost broker session. */
const disruptions: string[] = [];

beforeAll(async () => {
  let hasStarted = false;
  cluster = await startCluster({
    // The timeout is longer than the default, because other tests compete for the CPU.
    settings: { "controller.quorum.election.timeout.ms": "1000" },
    onLogLine: (nodeId, line) => {
      if (hasStarted && isDisruption(line)) disruptions.push(`node ${nodeId}: ${line}`);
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

function isDisruption(line: string): boolean {
  return (
    line.includes("No longer the active controller") ||
    line.includes("Fencing a broker whose session has ended") ||
    line.includes("session with the active controller")
  );
}

function topic(name: string, partitions: number): NewTopic {
  return { name, partitions, replicationFactor: 3 };
}

async function withoutDisruption(work: () => Promise<unknown>): Promise<void> {
  disruptions.length = 0;
  const before = await client.admin().describeQuorum();
  await work();
  const after = await client.admin().describeQuorum();
  expect(disruptions).toEqual([]);
  expect(after.leaderEpoch).toBe(before.leaderEpoch);
}

test("3,000 partitions of one topic cause no election", async () => {
  await withoutDisruption(() => client.admin().createTopics([topic("large", 3_000)]));
}, 60_000);

test("2,000 topics in one request cause no election", async () => {
  const topics = Array.from({ length: 2_000 }, (_, i) => topic(`many-${i}`, 1));
  await withoutDisruption(() => client.admin().createTopics(topics));
}, 60_000);

test("500 concurrent requests cause no election", async () => {
  const names = Array.from({ length: 500 }, (_, i) => `each-${i}`);
  await withoutDisruption(() =>
    Promise.all(names.map((name) => client.admin().createTopics([topic(name, 1)]))),
  );
}, 60_000);

test("deleting 5,501 partitions causes no election", async () => {
  const listed = await client.admin().listTopics();
  await withoutDisruption(() => client.admin().deleteTopics(listed.map(({ name }) => name)));
}, 60_000);
