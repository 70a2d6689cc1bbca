import { assert, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { beforeAll, expect, test } from "vitest";
import { clientAddress, GuardedCluster } from "./guarded-cluster.ts";

let cluster: GuardedCluster;
const names = Array.from({ length: 40 }, (_, index) => `${index % 2 ? "secret" : "open"}-${index}`);

beforeAll(async () => {
  cluster = await GuardedCluster.start();
  const topics = names.map((name) => {
    const configs = name === "open-0" ? [{ name: "retention.ms", value: "123456789" }] : [];
    return { name, numPartitions: 1, replicationFactor: 1, configs };
  });
  await cluster.kafka(apis.createTopics, 7, { topics, timeoutMs: 5_000 });
  const { events } = cluster.broker;
  await cluster.onBroker(async () => {
    for (const group of ["open", "secret", `open${"x".repeat(300)}secret`]) {
      events.record({ type: "group.rebalancing", group, message: `${group} is rebalancing` });
    }
  });
  await cluster.pass(2_000);
});

async function listEvents(types: readonly string[]) {
  const caller = { address: clientAddress, listener: "", clientId: "", principal: "User:alice" };
  const request = { nodeIds: [], after: [], sinceMs: 0, types };
  const listed = await cluster.onBroker(() =>
    cluster.broker.api.listEvents(request, { caller, timeoutMs: 5_000 }),
  );
  assert(!isFailure(listed), "the caller may describe the cluster");
  return listed.events;
}

test("events and summaries omit what the caller may not describe", async () => {
  cluster.allows = ({ resource }) =>
    resource.type === "cluster" || /^open(?!.*secret)/.test(resource.name);
  const events = await listEvents([]);
  expect(JSON.stringify(events)).not.toMatch(/secret|xxx/);
  const created = events.filter(({ type }) => type === "topic.created");
  expect(created.some(({ count }) => count > 1)).toBe(true);
  expect(created.reduce((sum, { count }) => sum + count, 0)).toBe(names.length / 2);
  expect(events.flatMap(({ group }) => group ?? [])).toEqual(["open"]);
});

test("the value of a setting needs DescribeConfigs", async () => {
  cluster.allows = () => true;
  expect(JSON.stringify(await listEvents(["config"]))).toContain("123456789");
  cluster.allows = ({ operation }) => operation === "describe";
  expect(await listEvents(["config"])).toEqual([]);
});
