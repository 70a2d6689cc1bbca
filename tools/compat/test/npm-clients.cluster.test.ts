import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { kafkajs } from "../src/clients/kafkajs.ts";
import { platformatic } from "../src/clients/platformatic.ts";
import { brokerSettings, checks, examine } from "../src/checks/run-checks.ts";

// Checks that wait for a rebalance or a failover take seconds each. The quick tier leaves them to
// the cluster tests of the Kafka listener and of the chaos package. `npm run compat` runs them all.
const groupChecks = ["shares partitions out in a group", "goes on where its group has stopped"];
const selected = checks.filter(({ name }) => {
  if (inject("tier") === "quick") return !/group|killed/.test(name);
  return !name.includes("group") || groupChecks.includes(name);
});

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, settings: brokerSettings });
});
afterAll(() => cluster.close());

test.each([kafkajs, platformatic])("$name does what its users do", async (client) => {
  const results = await examine({
    client,
    prepared: await client.prepare(),
    cluster,
    checks: selected,
  });
  expect(results.filter(({ outcome }) => outcome === "failed")).toEqual([]);
  const passed = results.filter(({ outcome }) => outcome === "passed");
  expect(passed.length).toBeGreaterThan(inject("tier") === "quick" ? 9 : 10);
});
