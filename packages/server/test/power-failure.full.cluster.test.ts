import { rmSync } from "node:fs";
import { Client, string } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";

test("no record is lost if all nodes crash and the leader returns with an empty disk", async () => {
  await using cluster = await startCluster({ settings: { "min.insync.replicas": "2" } });
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  const assignments = [{ partition: 0, replicas: [3, 1, 2] }];
  await admin.createTopics([{ name: "orders", assignments }]);
  const values = Array.from({ length: 100 }, (_, index) => `order ${index}`);
  const producer = client.producer();
  await Promise.all(values.map((value) => producer.send("orders", { value })));

  await Promise.all(cluster.nodes.map((node) => node.kill()));
  rmSync(cluster.node(3).dataDirectory, { recursive: true });
  await Promise.all(cluster.nodes.map((node) => node.start()));

  await producer.send("orders", { value: "after the crash" });
  const isr = async () => (await admin.describeTopics(["orders"]))[0]?.partitions[0]?.isr;
  await expect.poll(isr).toHaveLength(3);
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const stored: (string | null)[] = [];
  for await (const { value } of consumer.subscribe({ name: "orders", value: string })) {
    stored.push(value);
  }
  expect(stored).toEqual([...values, "after the crash"]);
});
