import type { Admin, QueueName } from "@sordini/client";

/** Returns what decides whether a ready job runs. `isPaused` is null if it is unknown. */
export async function describeDelivery(admin: Admin, { group, topic }: QueueName) {
  const { pausedTopics, workers } = await admin.describeQueue(group, { topics: [topic] });
  return { isPaused: pausedTopics && pausedTopics.includes(topic), workers: workers.length };
}
