// The plan of a reset or a purge holds only for the topics and offsets that its preview has seen.

import type { Admin, ResetOffset } from "@sordini/client";
import * as v from "valibot";
import { EndpointError } from "./failures.ts";
import { wholeNumber } from "./inputs.ts";

/** The rows of a preview. Its target is not resolved again, because records may have arrived. */
export const offsetPlan = v.array(
  v.object({
    topic: v.string(),
    topicId: v.string(),
    partition: wholeNumber,
    offset: wholeNumber,
    previousOffset: v.nullable(wholeNumber),
  }),
);

/** Adds the id of its topic to each row of a dry run. */
export async function toPlan(admin: Admin, rows: readonly ResetOffset[]) {
  const ids = await readTopicIds(admin, rows);
  return rows.map((row) => ({ ...row, topicId: ids.get(row.topic) as string }));
}

/** Returns the offsets for the SDK, which refuses them if a previous offset has changed. */
export async function fromPlan(admin: Admin, plan: v.InferOutput<typeof offsetPlan>) {
  const ids = await readTopicIds(admin, plan);
  return plan.map(({ topic, topicId, partition, offset, previousOffset }) => {
    if (ids.get(topic) === topicId)
      return { topic, partition, offset, expectedOffset: previousOffset };
    const message = `Nothing was changed: topic "${topic}" was created again after the preview.`;
    throw new EndpointError(message, { status: 409, code: "INCONSISTENT_TOPIC_ID" });
  });
}

async function readTopicIds(admin: Admin, rows: readonly { topic: string }[]) {
  const topics = await admin.describeTopics([...new Set(rows.map(({ topic }) => topic))]);
  return new Map(topics.map(({ name, topicId }) => [name, topicId]));
}
