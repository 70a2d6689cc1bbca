import { type Failure, failure, isFailure } from "@sordini/base";
import {
  type ClusterView,
  type Components,
  internalTimeoutMs,
  type TopicState,
} from "@sordini/broker/feature";
import { brokerItself } from "./queue-calls.ts";

export interface DeadLetterTopicOptions {
  readonly view: ClusterView;
  readonly topicCreator: Pick<Components["topicCreator"], "submit">;
}

const prefixKey = "errors.deadletterqueue.topic.name.prefix";
/** Unlike Kafka, Sordini does not require this prefix of a topic that exists already. */
const defaultPrefix = "dlq.";

/**
 * Checks the name of a dead-letter topic, and creates the topic if it is missing and the broker's
 * settings allow that (KIP-1191). The broker creates it with its own rights, so the prefix limits
 * the topics that a user without the Create permission can cause to exist.
 */
export async function prepareDeadLetterTopic(
  name: string,
  { view, topicCreator }: DeadLetterTopicOptions,
): Promise<Failure | null> {
  const prefix = missingPrefixOf(name, view);
  if (prefix !== undefined) {
    const message = `The dead-letter topic ${name} must start with "${prefix}" (${prefixKey})`;
    return failure("INVALID_CONFIG", message);
  }
  if (!mustCreate(name, view)) return null;
  const configs = [{ key: "errors.deadletterqueue.group.enable", value: "true" }];
  const topics = [{ name, partitions: -1, replicationFactor: -1, assignments: [], configs }];
  const command = { kind: "createTopics", topics, validateOnly: false } as const;
  const call = { caller: brokerItself, timeoutMs: internalTimeoutMs };
  const reply = await topicCreator.submit(command, call);
  const [result] = isFailure(reply) ? [reply] : reply.topics;
  // The leader of another partition may have created the topic first.
  if (result && isFailure(result) && result.error !== "TOPIC_ALREADY_EXISTS") return result;
  return null;
}

/** Returns the prefix that the name of a dead-letter topic needs but lacks, if there is one. */
export function missingPrefixOf(name: string, view: ClusterView): string | undefined {
  const prefix = mustCreate(name, view) ? view.setting(prefixKey).trim() : demandedPrefixOf(view);
  return name.startsWith(prefix) ? undefined : prefix;
}

/** Returns the prefix that even an existing dead-letter topic needs. It is empty by default. */
export function demandedPrefixOf(view: ClusterView): string {
  const prefix = view.setting(prefixKey).trim();
  return prefix === defaultPrefix ? "" : prefix;
}

function mustCreate(name: string, view: ClusterView): boolean {
  return (
    view.setting("errors.deadletterqueue.auto.create.topics.enable") &&
    isFailure<TopicState>(view.topicState(name))
  );
}
