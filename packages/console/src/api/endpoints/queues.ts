import type { QueueDescription } from "@sordini/client";
import * as v from "valibot";
import { change, query } from "../endpoint.ts";

const ofQueue = v.object({ group: v.string() });

export const queueEndpoints = {
  "queues.list": query(v.object({}), async (_, { admin }) => {
    const { queues, warnings } = await admin.listQueues();
    return { queues: queues.map(toRow), warnings };
  }),

  "queues.describe": query(ofQueue, async ({ group }, { admin }) => {
    const queue = await admin.describeQueue(group);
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

  "queues.purge": change(ofQueue, ({ group }, { admin }) =>
    admin.resetQueue(group, { to: "latest" }),
  ),
};

function toRow({ partitions, workers, ...queue }: QueueDescription) {
  return { ...queue, partitions: partitions.length, workers: workers.length };
}
