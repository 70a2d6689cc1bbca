import { bounded, type Failure, failure, quoted } from "@sordini/base";
import type {
  DeletedTopic,
  DeleteTopicFailure,
  DeleteTopics,
  DeleteTopicsReply,
  Plan,
  PlanContext,
} from "../commands.ts";
import { type Image, type TopicImage, topicById, topicByName } from "../image.ts";
import { partitionsPerPlanMax, topicsPerPlanMax } from "../limits.ts";
import { Draft } from "./draft.ts";

/** How the request names a topic, and which one it is. */
interface Mention {
  readonly name: string | null;
  readonly topicId: string | null;
  readonly topic: TopicImage | undefined;
}

/**
 * Deletes topics by name or by id. A later topic of the same name has another id, so whatever still
 * carries this one can never reach it (I46).
 */
export function planDeleteTopics(
  image: Image,
  { names, topicIds }: DeleteTopics,
  { staticConfigs }: PlanContext,
): Plan<DeleteTopicsReply> | Failure {
  if (staticConfigs.get("delete.topic.enable") === "false") {
    const message = "Topic deletion is disabled: the controller has delete.topic.enable=false";
    return failure("TOPIC_DELETION_DISABLED", message);
  }
  if (names.length + topicIds.length > topicsPerPlanMax) {
    return failure("POLICY_VIOLATION", `one request deletes at most ${topicsPerPlanMax} topics`);
  }
  const mentions: readonly Mention[] = [
    ...names.map((name) => ({ name, topicId: null, topic: topicByName(image, name) })),
    ...topicIds.map((topicId) => ({ name: null, topicId, topic: topicById(image, topicId) })),
  ];
  const mentioned = new Map<TopicImage, number>();
  for (const { topic } of mentions) {
    if (topic !== undefined) mentioned.set(topic, (mentioned.get(topic) ?? 0) + 1);
  }
  const draft = new Draft(image);
  let partitions = 0;
  const topics = mentions.map((mention): DeletedTopic | DeleteTopicFailure => {
    const { topic, name, topicId } = mention;
    if (topic === undefined) return { ...unknownTopic(mention), name, topicId };
    if ((mentioned.get(topic) ?? 0) > 1) {
      const message = `the request names topic ${topic.name} more than once`;
      return { ...failure("INVALID_REQUEST", message), name, topicId };
    }
    if (topic.internal) {
      const message = `the brokers keep in ${topic.name} what they have promised: it stays`;
      return { ...failure("INVALID_TOPIC_EXCEPTION", message), name, topicId };
    }
    // Every node replays the plan in one turn. A topic alone may be wider: it has to go somehow.
    const { size } = topic.partitions;
    if (partitions > 0 && partitions + size > partitionsPerPlanMax) {
      const message = `the request deletes too much at once: delete topic ${topic.name} after it`;
      return { ...failure("POLICY_VIOLATION", message), name, topicId };
    }
    partitions += size;
    draft.add({ kind: "topicRemoved", v: 1, topicId: topic.topicId });
    return { name: topic.name, topicId: topic.topicId };
  });
  return draft.plan({ kind: "deleteTopics", topics });
}

function unknownTopic({ name, topicId }: Mention): Failure {
  return name === null
    ? failure("UNKNOWN_TOPIC_ID", `no topic has id ${bounded(topicId ?? "")}`)
    : failure("UNKNOWN_TOPIC_OR_PARTITION", `topic ${quoted(name)} does not exist`);
}
