import { bounded, entriesPerRequestMax, type Failure, failure, type TopicId } from "@sordini/base";
import { type AuditedChange } from "../audited-changes.ts";
import {
  clusterResource,
  type Decision,
  type PermissionChecks,
  splitItems,
  topicResource,
} from "../authorization.ts";
import { type Image, topicById, topicByName, type TopicImage } from "../image.ts";
import { partitionsPerPlanMax } from "../limits.ts";
import { Draft, type Plan, type PlanContext } from "../plan/draft.ts";
import { list, text } from "../command-schemas.ts";
import { unknownTopicName } from "../topic-names.ts";
import type { AdminCommandDefinition } from "./definition.ts";

export interface DeleteTopics {
  readonly kind: "deleteTopics";
  readonly names: readonly string[];
  readonly topicIds: readonly TopicId[];
}

/** The results for `names` come first, then those for `topicIds`, each in request order. */
export interface DeleteTopicsReply {
  readonly kind: "deleteTopics";
  readonly topics: readonly (DeletedTopic | DeleteTopicFailure)[];
}

export interface DeletedTopic {
  readonly name: string;
  readonly topicId: TopicId;
  /** What the caller should know about the deletion. Only a broker adds it. */
  readonly warning?: string;
}

/** The identifier that the request did not use is null. */
export interface DeleteTopicFailure extends Failure {
  readonly name: string | null;
  readonly topicId: TopicId | null;
}

export const deleteTopics: AdminCommandDefinition<DeleteTopics, DeleteTopicsReply> = {
  fields: { names: list(text, entriesPerRequestMax), topicIds: list(text, entriesPerRequestMax) },
  authorize: authorizeDeleteTopics,
  audit: auditDeleteTopics,
  plan: planDeleteTopics,
  awaitsReplay: true,
};

function authorizeDeleteTopics(
  command: DeleteTopics,
  permissions: PermissionChecks,
): Decision<DeleteTopics, DeleteTopicsReply> {
  if (permissions.allows("delete", clusterResource)) return null;
  const names = splitItems(command.names, (name) =>
    permissions.check("delete", topicResource(name)),
  );
  const ids = splitItems(command.topicIds, (id) => permissions.checkTopicId("delete", id));
  const count = names.allowed.length;
  const amend = ({ kind, topics }: DeleteTopicsReply): DeleteTopicsReply => ({
    kind,
    topics: [
      ...names.merge(topics, (name, denial) => ({ name, topicId: null, ...denial })),
      ...ids.merge(topics.slice(count), (topicId, denial) => ({ name: null, topicId, ...denial })),
    ],
  });
  if (count + ids.allowed.length === 0) {
    return { response: amend({ kind: command.kind, topics: [] }) };
  }
  return { request: { ...command, names: names.allowed, topicIds: ids.allowed }, amend };
}

/** The name or id from the request, and the topic that it resolves to. */
interface TopicReference {
  readonly name: string | null;
  readonly topicId: string | null;
  readonly topic: TopicImage | undefined;
}

/**
 * Deletes topics by name or by id. A topic that is recreated gets a new id, so requests that still
 * carry the old id can never reach it (I46).
 */
function planDeleteTopics(
  image: Image,
  { names, topicIds }: DeleteTopics,
  { staticConfigs }: PlanContext,
): Plan<DeleteTopicsReply> | Failure {
  if (staticConfigs.get("delete.topic.enable") === "false") {
    const message = "Topic deletion is disabled: the controller has delete.topic.enable=false";
    return failure("TOPIC_DELETION_DISABLED", message);
  }
  if (names.length + topicIds.length > entriesPerRequestMax) {
    return failure(
      "POLICY_VIOLATION",
      `A request can delete at most ${entriesPerRequestMax} topics`,
    );
  }
  const references: readonly TopicReference[] = [
    ...names.map((name) => ({ name, topicId: null, topic: topicByName(image, name) })),
    ...topicIds.map((topicId) => ({ name: null, topicId, topic: topicById(image, topicId) })),
  ];
  const referenceCounts = new Map<TopicImage, number>();
  for (const { topic } of references) {
    if (topic !== undefined) referenceCounts.set(topic, (referenceCounts.get(topic) ?? 0) + 1);
  }
  const draft = new Draft(image);
  let partitions = 0;
  const topics = references.map((reference): DeletedTopic | DeleteTopicFailure => {
    const { topic, name, topicId } = reference;
    if (topic === undefined) return { ...unknownTopic(reference), name, topicId };
    if ((referenceCounts.get(topic) ?? 0) > 1) {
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

function unknownTopic({ name, topicId }: TopicReference): Failure {
  return name === null
    ? failure("UNKNOWN_TOPIC_ID", `Topic id ${bounded(topicId ?? "")} does not exist`)
    : unknownTopicName(name);
}

function auditDeleteTopics(
  command: DeleteTopics,
  reply: DeleteTopicsReply | null,
): AuditedChange[] {
  return [...command.names, ...command.topicIds].map((nameOrId, index) => {
    const result = reply?.topics[index];
    return { resource: `topic:${result?.name ?? nameOrId}`, result };
  });
}
