import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const minimum = "min.insync.replicas";
const expiry = "offsets.retention.minutes";
const dayMinutes = 24 * 60;

test.each<[number[], Record<string, string>, string, string, string]>([
  [[1], {}, minimum, "1", "default"],
  [[1, 2, 3], {}, minimum, "2", "default"],
  [[1, 2, 3], { "default.replication.factor": "2" }, minimum, "1", "default"],
  [[1, 2, 3], { [minimum]: "1" }, minimum, "1", "cluster"],
  [[1], {}, expiry, `${(37 + 7 + 30) * dayMinutes}`, "default"],
  [[1], { "log.retention.ms": "86400000" }, expiry, `${(1 + 7 + 30) * dayMinutes}`, "default"],
  [[1], { "log.retention.ms": "-1" }, expiry, "2147483647", "default"],
  [[1], { [expiry]: "10080" }, expiry, "10080", "cluster"],
])("brokers %j with %j describe %s as %s", async (...row) => {
  const [brokerIds, settings, key, value, source] = row;
  const cluster = await TestCluster.start(brokerIds);
  const changes = Object.entries(settings).map(([name, text]) => {
    return { resource: { type: "cluster", name: "" } as const, key: name, value: text };
  });
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await cluster.time.advance(100);
  const resources = [{ type: "broker", name: "1" } as const];
  const describing = cluster.broker(1).api.describeConfigs(resources, callFrom("test"));
  await cluster.time.advance(100);
  const results = await describing;
  const entries = isFailure(results) || isFailure(results[0]!) ? [] : results[0]!.read();
  const entry = isFailure(entries) ? entries : entries.find((each) => each.key === key);
  expect(entry).toMatchObject({ value, source });
  expect(entry).toHaveProperty("synonyms.0", { key, value, source });
});
