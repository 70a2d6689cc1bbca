import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";

test("the last of three nodes acknowledges acks=1, and keeps the record", async () => {
  await using cluster = await startCluster({ brokers: 3 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: "logs", partitions: 1 }]);
  const producer = client.producer({ acks: 1, deliveryTimeoutMs: 20_000 });
  await producer.send("logs", { value: "before" });
  const leader = (await admin.describeTopics(["logs"]))[0]?.partitions[0]?.leader;
  const others = cluster.nodes.filter(({ nodeId }) => nodeId !== leader);
  await Promise.all(others.map((node) => node.kill()));
  const { offset } = await producer.send("logs", { value: "alone" });
  await Promise.all(others.map((node) => node.start()));
  const end = async () => (await admin.listOffsets(["logs"], "latest"))[0]?.offset;
  await expect.poll(end, { timeout: 30_000 }).toBe(offset + 1);
});
