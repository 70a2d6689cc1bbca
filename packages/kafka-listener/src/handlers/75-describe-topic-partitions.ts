import { errorCode, isFailure, type NodeId } from "@sordini/base";
import type { TopicState } from "@sordini/broker";
import { checkTopicName, isInternalTopic } from "@sordini/metadata";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { describedPartitionsMax } from "../limits.ts";
import { topicOperations } from "../translate/operations.ts";
import { toPartition } from "../translate/partitions.ts";
import { liveOn } from "../translate/places.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.describeTopicPartitions>;
/** Where a page begins: a topic, and the first of its partitions. */
type Cursor = NonNullable<Request["cursor"]>;

/**
 * DescribeTopicPartitions v0: topics in the order of their names, so many partitions a page
 * (KIP-966). No names mean all topics.
 *
 * Not done: eligible leader replicas. Their lists are empty and not null: at that Java's tools end.
 */
export const describeTopicPartitions = handler({
  api: apis.describeTopicPartitions,
  versions: [0, 0],
  handle(request, context) {
    if (!hasValidCursor(request)) {
      const refused = {
        errorCode: errorCode("INVALID_REQUEST"),
        topicId: zeroUuid,
        partitions: [],
      };
      return { topics: request.topics.map(({ name }) => ({ name, ...refused })) };
    }
    const live = liveOn(context.broker, context.caller.listener);
    const topics: ReturnType<typeof describe>["topic"][] = [];
    let left = Math.min(Math.max(request.responsePartitionLimit, 1), describedPartitionsMax);
    for (const place of placesFrom(request, context)) {
      if (left <= 0) return { topics, nextCursor: place };
      const { topic, next } = describe(place, { left, live, ...context });
      topics.push(topic);
      left -= Math.max(topic.partitions.length, 1);
      if (next !== null) return { topics, nextCursor: next };
    }
    return { topics, nextCursor: null };
  },
});

function hasValidCursor({ topics, cursor }: Request): boolean {
  if (cursor === null) return true;
  if (cursor.partitionIndex < 0) return false;
  return topics.length === 0 || topics.some(({ name }) => name === cursor.topicName);
}

function placesFrom({ topics, cursor }: Request, { broker }: Context): readonly Cursor[] {
  const names =
    topics.length === 0
      ? broker.metadata.topics().map(({ name }) => name)
      : [...new Set(topics.map(({ name }) => name))].sort();
  const places = names.map((topicName) => ({ topicName, partitionIndex: 0 }));
  if (cursor === null) return places;
  const { topicName: first } = cursor;
  const ahead = places.filter(({ topicName }) => topicName >= first);
  return ahead.map((place) => (place.topicName === first ? cursor : place));
}

interface Page extends Pick<Context, "broker"> {
  readonly left: number;
  readonly live: ReadonlySet<NodeId>;
}

/** `next`: where the topic goes on, of which not all partitions were left on the page. */
function describe({ topicName: name, partitionIndex: from }: Cursor, { left, live, broker }: Page) {
  const topic = checkTopicName(name) ?? broker.metadata.topicState(name);
  if (isFailure<TopicState>(topic)) {
    const unknown = { errorCode: errorCode(topic.error), name, topicId: zeroUuid, partitions: [] };
    return { topic: { ...unknown, topicAuthorizedOperations: topicOperations }, next: null };
  }
  const all = broker.metadata.partitionsOf(topic);
  const partitions = all.slice(from, from + left).map((each) => ({
    ...toPartition(each, live),
    ...{ eligibleLeaderReplicas: [], lastKnownElr: [] },
  }));
  const end = from + partitions.length;
  return {
    topic: {
      ...{ errorCode: 0, name, topicId: topic.topicId, isInternal: isInternalTopic(name) },
      ...{ partitions, topicAuthorizedOperations: topicOperations },
    },
    next: end < all.length ? { topicName: name, partitionIndex: end } : null,
  };
}
