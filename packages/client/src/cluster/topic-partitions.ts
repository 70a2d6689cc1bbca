import type { LeadersContext } from "./leader-calls.ts";
import { checkArray, checkTypes, checkOptionNames } from "../options.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Validates and copies `topic` and `partition`. Extra fields are dropped, not rejected. */
export function toTopicPartition({ topic, partition }: TopicPartition): TopicPartition {
  const topicPartition = { topic, partition };
  const known = Object.keys(topicPartition);
  checkOptionNames(topicPartition, { subject: "a partition", known, required: known });
  checkTypes(topicPartition, { topic: "string", partition: "int32" });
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
