import { Option } from "commander";
import type { Admin, QueueName } from "@sordini/client";
import { defaultQueueGroup } from "@sordini/model";
import { requireSordini } from "./command.ts";
import { isSdkError, UserError } from "./errors.ts";

/** Creates the `--topic` option of the commands that work on single jobs. */
export function queueTopicOption(): Option {
  const help = "The jobs' topic, if the queue has several, or no worker has run yet";
  return new Option("--topic <topic>", help);
}

/** Completes a queue's name with its only topic. Throws UserError if the user must choose one. */
export async function findQueue(
  admin: Admin,
  { group, topic }: { readonly group: string; readonly topic: string | undefined },
): Promise<QueueName> {
  await requireSordini(admin, "working with single jobs");
  if (topic !== undefined) return { group, topic };
  const { topics } = await admin.describeQueue(group).catch((error: unknown) => {
    if (!isSdkError(error) || error.code !== "GROUP_ID_NOT_FOUND") throw error;
    throw new UserError(
      `queue ${group} not found; a queue has the name of its group, by default ` +
        `${defaultQueueGroup("TOPIC")}. If no worker has run yet, add --topic`,
    );
  });
  if (topics.length === 1) return { group, topic: topics[0] as string };
  const found = topics.length === 0 ? "no topic yet" : `the topics ${topics.join(", ")}`;
  throw new UserError(`queue ${group} has ${found}; choose one with --topic`);
}
