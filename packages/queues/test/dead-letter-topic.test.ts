import { TestCluster } from "@sordini/broker/test-cluster";
import { topicByName } from "@sordini/metadata";
import type { AuditEvent } from "@sordini/model";
import { expect, test } from "vitest";
import { createQueues } from "../src/feature.ts";
import { optIn, reject, start } from "./queue-member.ts";

test.each([
  { name: "dlq.jobs", creates: true, prefix: "dlq.", exists: false, letters: ["poison"] },
  { name: "dlq.jobs", creates: false, prefix: "dlq.", exists: false, letters: undefined },
  { name: "payments", creates: true, prefix: "dlq.", exists: false, letters: undefined },
  { name: "dlq.jobs", creates: false, prefix: "dead.", exists: true, letters: [] },
])("the broker's settings decide on the dead-letter topic: %j", async (given) => {
  const events: AuditEvent[] = [];
  const cluster = new TestCluster();
  const audit = { record: (event: AuditEvent) => void events.push(event) };
  cluster.brokerOptions = { features: [createQueues], audit };
  for (const id of [1, 2, 3]) await cluster.startBroker(id);
  const configs = {
    "errors.deadletterqueue.topic.name": given.name,
    "errors.deadletterqueue.copy.record.enable": "true",
  };
  const { add, member } = await start(configs, { given: cluster });
  const changes = Object.entries({
    "auto.create.topics.enable": "false",
    "errors.deadletterqueue.auto.create.topics.enable": String(given.creates),
    "errors.deadletterqueue.topic.name.prefix": given.prefix,
  }).map(([key, value]) => ({ resource: { type: "cluster", name: "" } as const, key, value }));
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  if (given.exists) await cluster.topic(given.name, { configs: optIn });
  await add("poison");
  const worker = member("worker");
  await worker.fetch();
  await worker.acknowledge(0, [reject]);
  await cluster.time.advance(2_000);
  const topic = topicByName(cluster.controller.image, given.name);
  const leader = cluster.at(topic?.partitions.get(0)?.leader ?? 1);
  const letters = topic && (await leader.read({ topicId: topic.topicId, partition: 0 }));
  expect(letters).toEqual(given.letters);
  const creation = { operation: "autoCreateTopics", resource: "topic:dlq.jobs", result: "success" };
  expect(events).toMatchObject(topic && !given.exists ? [creation] : []);
});
