import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";

test("consumers leave a leader that only clients can reach", async () => {
  const settings = { "offsets.topic.num.partitions": "3" };
  await using cluster = await startCluster({ faults: true, settings });
  const [cutOff = "", healthy = ""] = cluster.bootstrap.split(",");
  await using client = new Client({ bootstrap: healthy });
  const assignments = [{ partition: 0, replicas: [1, 2, 3] }];
  await client.admin().createTopics([{ name: "orders", assignments }]);
  await client.producer().send("orders", { value: "before" });
  await using clients = new AsyncDisposableStack();
  const received = new Set<string>();
  // Each broker coordinates one of these groups, including the one that will be cut off.
  for (const group of ["idle-0", "idle-1", "idle-2"]) {
    const own = clients.use(new Client({ bootstrap: cutOff }));
    const consumer = own.consumer({ group, from: "earliest" });
    void consumer.run("orders", ({ offset }) => void received.add(`${group}@${offset}`));
    await expect.poll(() => client.admin().listGroupOffsets(group)).toMatchObject([{ offset: 1 }]);
  }

  cluster.faults.isolate(1, { fromClients: false });
  await client.producer().send("orders", { value: "after" });
  await expect.poll(() => received.size, { timeout: 20_000 }).toBe(6);
  cluster.faults.heal();
});
