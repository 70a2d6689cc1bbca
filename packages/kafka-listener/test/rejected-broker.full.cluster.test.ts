import { readFileSync, rmSync } from "node:fs";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";

test("clients try the next broker if the controller has rejected their first one", async () => {
  await using cluster = await startCluster({ brokers: 3 });
  {
    await using before = new Client({ bootstrap: cluster.bootstrap });
    await before.admin().createTopics([
      { name: "lone", assignments: [{ partition: 0, replicas: [1] }] },
      { name: "healthy", assignments: [{ partition: 0, replicas: [2, 3] }] },
    ]);
    await before.producer().send("lone", { value: "only on the disk of broker 1" });
  }
  const first = cluster.node(1);
  await first.stop();
  rmSync(first.dataDirectory, { recursive: true });
  const neverServes = first.start().catch(String);
  await expect
    .poll(() => readFileSync(first.logFile, "utf8"))
    .toContain("The controller rejected this broker's registration");

  const brokers = cluster.bootstrap.split(",");
  const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
  await producer.connect();
  await producer.send({ topic: "healthy", messages: [{ value: "by kafkajs" }] });
  await producer.disconnect();

  await using describing = new Client({ bootstrap: cluster.bootstrap });
  expect((await describing.admin().describeCluster()).brokers).toHaveLength(3);
  await using configuring = new Client({ bootstrap: cluster.bootstrap });
  const resources = [{ type: "topic", name: "healthy" }] as const;
  expect(await configuring.admin().describeConfigs(resources)).toHaveLength(1);

  await first.kill();
  expect(await neverServes).toContain("during startup");
});
