import type { LeadersContext } from "./leader-calls.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkOptionNames, checkTypes } from "../options/options.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Validates and copies `topic` and `partition`. Extra fields are dropped, not rejected. */
export function toTopicPartition({ topic, partition }: TopicPartition): TopicPartition {
  const topicPartition = { topic, partition };
  const known = Object.keys(topicPartition);
  checkOptionNames(topicPartition, { subject: "a partition", known, required: known });
  checkTypes(topicPartition, { topic: is.string, partition: is.int32 });
  return topicPartition;
}

/** Expands each topic name to all partitions of that topic. */
export async function expandPartitions(
  { brokers, metadata, topicTimeoutMs, wait }: LeadersContext,
  sources: readonly (string | TopicPartition)[],
): Promise<TopicPartition[]> {
  checkArray(sources, "topics and partitions");
  const search = { topicTimeoutMs, timeoutMs: brokers.requestTimeoutMs, wait };
  const listed = sources.map(async (source) => {
    if (typeof source !== "string") return [toTopicPartition(source)];
    const { partitions } = await metadata.lookUp(source, search);
    return partitions.map(({ partition }) => ({ topic: source, partition }));
  });
  return (await Promise.all(listed)).flat();
}

/** A topic and some of its partitions, as most of Kafka's messages list them. */
export interface TopicEntry<Partition> {
  readonly name: string;
  readonly partitions: readonly Partition[];
}

/** Builds the topics of a request. Each partition gets its index and the result of `fieldsOf`. */
export function groupByTopic<P extends TopicPartition, Fields>(
  items: readonly P[],
  fieldsOf: (item: P) => Fields,
): TopicEntry<Fields & { readonly partitionIndex: number }>[] {
  return Array.from(
    Map.groupBy(items, ({ topic }) => topic),
    ([name, ofTopic]) => ({
      name,
      partitions: ofTopic.map((each) => ({ partitionIndex: each.partition, ...fieldsOf(each) })),
    }),
  );
}

/** Returns the partitions of a response as one list. */
export function flattenTopics<P extends { readonly partitionIndex: number }>(
  topics: readonly TopicEntry<P>[],
): (P & TopicPartition)[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.map((each) => ({ ...each, topic: name, partition: each.partitionIndex })),
  );
}

/** Formats a partition as `orders-0`. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Indexes items by `partitionName`. */
export function indexByPartition<P extends TopicPartition>(
  topicPartitions: readonly P[],
): Map<string, P> {
  return new Map(
    topicPartitions.map((topicPartition) => [partitionName(topicPartition), topicPartition]),
  );
}

/** Removes duplicates and sorts by topic, then by partition. */
export function sortPartitions<P extends TopicPartition>(topicPartitions: readonly P[]): P[] {
  return [...indexByPartition(topicPartitions).values()].sort((a, b) => {
    if (a.topic === b.topic) return a.partition - b.partition;
    return a.topic < b.topic ? -1 : 1;
  });
}
