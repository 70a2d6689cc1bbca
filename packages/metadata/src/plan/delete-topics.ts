import { bounded, type Failure, failure } from "@sordini/base";
import type {
  DeletedTopic,
  DeleteTopicFailure,
  DeleteTopics,
  DeleteTopicsReply,
  Plan,
  PlanContext,
} from "../commands.ts";
import { type Image, type TopicImage, topicById, topicByName } from "../image.ts";
import { partitionsPerPlanMax, itemsPerRequestMax } from "../limits.ts";
import { unknownTopicName } from "../topic-names.ts";
import { Draft } from "./draft.ts";

/** The name or id from the request, and the topic that it resolves to. */
interface Mention {
  readonly name: string | null;
  readonly topicId: string | null;
  readonly topic: TopicImage | undefined;
}

/**
 * Deletes topics by name or by id. A topic that is recreated gets a new id, so requests that still
 * carry the old id can never reach it (I46).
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
  if (names.length + topicIds.length > itemsPerRequestMax) {
    return failure("POLICY_VIOLATION", `A request can delete at most ${itemsPerRequestMax} topics`);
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
      const message = `Topic '${topic.name}' appears more than once in the request`;
      return { ...failure("INVALID_REQUEST", message), name, topicId };
    }
    if (topic.internal) {
      const message = `Cannot delete the internal topic '${topic.name}'`;
      return { ...failure("INVALID_TOPIC_EXCEPTION", message), name, topicId };
    }
    // Every node replays a plan in one event-loop tick, so its size is bounded. The first topic is
    // exempt, because a topic above the limit could otherwise never be deleted.
    const { size } = topic.partitions;
    if (partitions > 0 && partitions + size > partitionsPerPlanMax) {
      const message = `Too many partitions in one request: delete '${topic.name}' separately`;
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
    ? failure("UNKNOWN_TOPIC_ID", `Topic id ${bounded(topicId ?? "")} does not exist`)
    : unknownTopicName(name);
}
