import type { QueueDescription } from "@sordini/client";
import * as v from "valibot";
import { change, longChange, query } from "../endpoint.ts";
import { describeDelivery } from "../queues/delivery.ts";
import { planPurge, purge, purgePlan, purgeScope } from "../queues/purge.ts";

const ofQueue = v.object({ group: v.string() });
const queueName = v.object({ group: v.string(), topic: v.string() });
const ofTopic = v.object({ group: v.string(), topic: v.nullish(v.string()) });

export const queueEndpoints = {
  "queues.list": query(v.object({}), async (_, { admin }) => {
    const { queues, complete, warnings } = await admin.listQueues();
    return { queues: queues.map(toRow), complete, warnings };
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

  /** Returns whether the queue was paused before, or null if that is unknown. */
  "queues.setPaused": change(
    "queue",
    v.object({ queue: queueName, verb: v.picklist(["pause", "resume"]) }),
    async ({ queue, verb }, { admin }) => {
      const { isPaused } = await describeDelivery(admin, queue);
      await admin[`${verb}Queue`](queue);
      return { wasPaused: isPaused };
    },
  ),

  "queues.retryAll": longChange("queue", queueName, async (queue, { admin }) => {
    const delivery = await describeDelivery(admin, queue);
    return { count: await admin.retryAllJobs(queue), delivery };
  }),

  "queues.previewPurge": query(purgeScope, (scope, { admin }) => planPurge(admin, scope)),

  "queues.purge": change("queue", purgePlan, (plan, { admin }) => purge(admin, plan)),
};

function toRow({ partitions, workers, ...queue }: QueueDescription) {
  return { ...queue, partitions: partitions.length, workers: workers.length };
}
