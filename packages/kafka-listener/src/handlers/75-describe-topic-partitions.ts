import { errorCode, isFailure, type NodeId } from "@sordini/base";
import type { MissingTopic, TopicSelector, TopicState } from "@sordini/broker";
import { isInternalTopic } from "@sordini/metadata";
import { apis, operationsOmitted, type RequestOf, zeroUuid } from "@sordini/wire";
import { describedPartitionsMax } from "../limits.ts";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { liveBrokersOn } from "../translate/brokers.ts";
import { orClose } from "../translate/outcome.ts";
import { toPartition } from "../translate/partitions.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.describeTopicPartitions>;
type Found = TopicState | MissingTopic;

/**
 * DescribeTopicPartitions v0 describes topics in the order of their names, one page of partitions
 * at a time (KIP-966). An empty list means all topics.
 */
export const describeTopicPartitions = handler({
  api: apis.describeTopicPartitions,
  versions: [0, 0],
  operations: ["describeTopics"],
  async handle(request, context) {
    if (!hasValidCursor(request)) {
      const refused = {
        errorCode: errorCode("INVALID_REQUEST"),
        topicId: zeroUuid,
        partitions: [],
      };
      return { topics: request.topics.map(({ name }) => ({ name, ...refused })) };
    }
    // The page size already bounds the encoding, however large the topics are.
    const query = { topics: selectorsOf(request), encodingCost: () => 0 };
    return pageOf(orClose(await context.broker.describeTopics(query, context)), request, context);
  },
});

function hasValidCursor({ topics, cursor }: Request): boolean {
  if (cursor === null) return true;
  if (cursor.partitionIndex < 0) return false;
  return topics.length === 0 || topics.some(({ name }) => name === cursor.topicName);
}

/**
 * Returns the topics to look up, or null for all. Each topic takes at least one entry of a page, so
 * `describedPartitionsMax` topics, plus one for the next cursor, are always enough.
 */
function selectorsOf({ topics, cursor }: Request): readonly TopicSelector[] | null {
  if (topics.length === 0) return null;
  return [...new Set(topics.map(({ name }) => name))]
    .filter((name) => cursor === null || name >= cursor.topicName)
    .sort()
    .slice(0, describedPartitionsMax + 1)
    .map((name) => ({ name, topicId: null }));
}

function pageOf(found: readonly Found[], request: Request, context: Context) {
  const { cursor, responsePartitionLimit } = request;
  const live = liveBrokersOn(context.broker, context.caller.listener);
  const topics: ReturnType<typeof toTopic>[] = [];
  let remaining = Math.min(Math.max(responsePartitionLimit, 1), describedPartitionsMax);
  for (const each of found) {
    const topicName = each.name ?? "";
    if (cursor !== null && topicName < cursor.topicName) continue;
    const start = topicName === cursor?.topicName ? cursor.partitionIndex : 0;
    if (remaining <= 0) return { topics, nextCursor: { topicName, partitionIndex: start } };
    const end = start + remaining;
    const topic = toTopic(each, { start, end, live }, context);
    topics.push(topic);
    remaining -= Math.max(topic.partitions.length, 1);
    if (!isFailure<TopicState>(each) && end < each.partitions.size) {
      return { topics, nextCursor: { topicName, partitionIndex: end } };
    }
  }
  return { topics, nextCursor: null };
}

interface PartitionRange {
  readonly start: number;
  readonly end: number;
  readonly live: ReadonlySet<NodeId>;
}

function toTopic(topic: Found, { start, end, live }: PartitionRange, context: Context) {
  const name = topic.name ?? "";
  const isDenied = isFailure<TopicState>(topic) && topic.error === "TOPIC_AUTHORIZATION_FAILED";
  const topicAuthorizedOperations = isDenied
    ? operationsOmitted
    : authorizedOperationsOn({ type: "topic", name }, context);
  if (isFailure<TopicState>(topic)) {
    const code = errorCode(topic.error);
    return { errorCode: code, name, topicId: zeroUuid, partitions: [], topicAuthorizedOperations };
  }
  const partitions = context.broker.metadata.partitionsOf(topic).slice(start, end);
  return {
    errorCode: 0,
    name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(name),
    partitions: partitions.map((each) => ({
      ...toPartition(each, live),
      // Java's tools fail on null lists.
      eligibleLeaderReplicas: each.elr ?? [],
      lastKnownElr: each.lastKnownElr ?? [],
    })),
    topicAuthorizedOperations,
  };
}
