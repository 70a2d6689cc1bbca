import { Client } from "@sordini/client";
import { expect, test } from "vitest";
import { startCluster } from "../src/index.ts";

test.each([false, true, { authentication: "mtls" }] as const)(
  "with secure: %j, an added broker replicates, serves clients and restarts",
  async (secure) => {
    await using cluster = await startCluster({ brokers: 1, secure });
    const added = await cluster.addBroker({ rack: "b" });
    expect(cluster.nodes).toEqual([cluster.node(1), added]);
    expect(cluster.clientOptions.bootstrap).toBe(`${cluster.node(1).address},${added.address}`);
    await added.kill();
    await added.start();

    await using client = new Client({ ...cluster.clientOptions, bootstrap: added.address });
    const admin = client.admin();
    const assignments = [{ partition: 0, replicas: [2, 1] }];
    const config = { "min.insync.replicas": "2" };
    await admin.createTopics([{ name: "orders", assignments, config }]);
    await client.producer().send("orders", { value: "pizza" });
    const { brokers } = await admin.describeCluster();
    expect(brokers[1]).toMatchObject({ nodeId: 2, rack: "b", fenced: false, leaders: 1 });
    expect((await admin.describeQuorum()).voters).toHaveLength(1);
  },
);

test("brokers that are added at once get their own ids, and a failed one gets none", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const failed = cluster.addBroker({ settings: { "num.partitions": "many" } });
  const added = Promise.all([cluster.addBroker(), cluster.addBroker()]);
  await expect(failed).rejects.toThrow("num.partitions");
  expect((await added).map(({ nodeId }) => nodeId)).toEqual([2, 3]);
  await cluster.close();
  expect(cluster.nodes.map(({ isRunning }) => isRunning)).toEqual([false, false, false]);
});
