import type { Admin, TopicDescription } from "@sordini/client";
import { EndpointError } from "../failures.ts";

export async function readTopicId(admin: Admin, topic: string): Promise<string> {
  const [{ topicId }] = (await admin.describeTopics([topic])) as [TopicDescription];
  return topicId;
}

/** Stops a change that was confirmed for an earlier topic of the same name. */
export async function refuseRecreated(admin: Admin, topic: string, topicId: string): Promise<void> {
  if ((await readTopicId(admin, topic)) === topicId) return;
  const message =
    `Nothing was changed: topic "${topic}" was created again while this dialog was open. ` +
    "To change the new topic, close the dialog and open it again.";
  throw new EndpointError(message, { status: 409, code: "INCONSISTENT_TOPIC_ID" });
}
