import type { QueueDescription } from "@sordini/client";
import * as v from "valibot";
import { change, query } from "../endpoint.ts";

const ofQueue = v.object({ group: v.string() });
const queueName = v.object({ group: v.string(), topic: v.string() });
const ofTopic = v.object({ group: v.string(), topic: v.nullish(v.string()) });

export const queueEndpoints = {
  "queues.list": query(v.object({}), async (_, { admin }) => {
    const { queues, warnings } = await admin.listQueues();
    return { queues: queues.map(toRow), warnings };
  }),

  /** With a topic, it counts only that one, and the group need not exist yet. */
  "queues.describe": query(ofTopic, async ({ group, topic }, { admin }) => {
    const queue = await admin.describeQueue(group, { topics: topic ? [topic] : undefined });
    const partitions = queue.partitions.map((each) => {
      return { ...each, error: each.error?.message ?? null };
    });
    return { ...queue, partitions };
  }),

  /** Reads the dead-letter settings, separately because that needs DescribeConfigs on the group. */
  "queues.settings": query(ofQueue, async ({ group }, { admin }) => {
    const [config] = await admin.describeConfigs([{ type: "group", name: group }]);
    const get = (name: string) => config?.entries.find(({ key }) => key === name)?.value || null;
    return {
      deadLetterTopic: get("errors.deadletterqueue.topic.name"),
      copiesRecords: get("errors.deadletterqueue.copy.record.enable") === "true",
    };
  }),

  "queues.pause": change(queueName, (queue, { admin }) => admin.pauseQueue(queue)),

  "queues.resume": change(queueName, (queue, { admin }) => admin.resumeQueue(queue)),

  "queues.retryAll": change(queueName, (queue, { admin }) => admin.retryAllJobs(queue)),

  "queues.purge": change(ofQueue, ({ group }, { admin }) =>
    admin.resetQueue(group, { to: "latest" }),
  ),
};

function toRow({ partitions, workers, ...queue }: QueueDescription) {
  return { ...queue, partitions: partitions.length, workers: workers.length };
}
