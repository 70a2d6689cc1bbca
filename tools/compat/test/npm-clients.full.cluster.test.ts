import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { kafkajs } from "../src/clients/kafkajs.ts";
import { platformatic } from "../src/clients/platformatic.ts";
import { failoverChecks } from "../src/checks/failover.ts";
import { groupChecks } from "../src/checks/groups.ts";
import { brokerSettings, checks, runChecks } from "../src/checks/run-checks.ts";
import { transactionChecks, transactionFailoverChecks } from "../src/checks/transactions.ts";

// Checks that wait for a rebalance or a failover take seconds each. The full tier leaves them to
// the cluster tests of the Kafka listener and of the chaos package. `npm run compat` runs them all.
const basicGroupChecks = ["Consumer group rebalance", "Resume from committed offsets"];
const slowChecks = [...groupChecks, ...failoverChecks, ...transactionChecks];
const selected = checks.filter((check) => {
  if (transactionFailoverChecks.includes(check)) return false;
  if (check.name === "Transaction commit and abort") return true;
  if (inject("tier") !== "nightly") return !slowChecks.includes(check);
  return !groupChecks.includes(check) || basicGroupChecks.includes(check.name);
});

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, settings: brokerSettings });
});
afterAll(() => cluster.close());

test.each([kafkajs, platformatic])("$name passes the compatibility checks", async (client) => {
  const results = await runChecks({
    client,
    prepared: await client.prepare(),
    cluster,
    checks: selected,
  });
  expect(results.filter(({ outcome }) => outcome === "failed")).toEqual([]);
  const passed = results.filter(({ outcome }) => outcome === "passed");
  expect(passed.length).toBeGreaterThan(inject("tier") === "nightly" ? 10 : 9);
});
