import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";

test("a worker finishes a backlog that is older than retention.ms", async () => {
  const settings = {
    "offsets.topic.num.partitions": "1",
    "log.retention.ms": "1",
    "log.retention.check.interval.ms": "100",
  };
  await using cluster = await startCluster({ brokers: 1, settings });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: "imports", partitions: 1 }]);
  const jobs = client.queue("imports");
  const patient = { timeout: 20_000 };
  const logStart = async () => (await admin.listOffsets(["imports"], "earliest"))[0]?.offset;
  const stop = new AbortController();
  const done: number[] = [];
  const running = jobs.run(
    async ({ offset }) => {
      // Each job lasts until retention has removed the one before it.
      await expect.poll(logStart, patient).toBe(offset);
      done.push(offset);
    },
    { signal: stop.signal },
  );
  await expect
    .poll(() => admin.describeQueue(jobs.group), patient)
    .toMatchObject({ partitions: [{}] });
  await jobs.addMany([{ value: "a" }, { value: "b" }, { value: "c" }]);
  await expect.poll(() => done, patient).toEqual([0, 1, 2]);
  stop.abort();
  await expect(running).rejects.toBe(stop.signal.reason);
  expect(await jobs.counts()).toMatchObject({ ready: 0, dead: 0, expired: 0 });
});

test("dead letters get the default replicas, even if the queue's topic has fewer", async () => {
  const settings = { "offsets.topic.num.partitions": "1" };
  await using cluster = await startCluster({ brokers: 3, settings });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const admin = client.admin();
  await admin.createTopics([{ name: "emails", replicationFactor: 1 }]);
  const emails = client.queue("emails");
  const running = emails.run(() => undefined);
  const replicas = async () =>
    (await admin.describeTopics([`${emails.group}.dlq`]))[0]?.partitions[0]?.replicas;
  await expect.poll(replicas, { timeout: 20_000 }).toHaveLength(3);
  await emails.close();
  await running;
});
