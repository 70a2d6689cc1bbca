import type { LeadersContext } from "./leader-questions.ts";
import { checkArray, checkTypes, refuseUnknown } from "../options.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Validates and copies `topic` and `partition`. Extra fields are dropped, not rejected. */
export function toPlace({ topic, partition }: TopicPartition): TopicPartition {
  const place = { topic, partition };
  const known = Object.keys(place);
  refuseUnknown(place, { what: "a partition", known, required: known });
  checkTypes(place, { topic: "string", partition: "int32" });
  return place;
}

/** Expands each topic name to all partitions of that topic. */
export async function placesOf(
  { brokers, metadata, topicTimeoutMs, wait }: LeadersContext,
  sources: readonly (string | TopicPartition)[],
): Promise<TopicPartition[]> {
  checkArray(sources, "topics and partitions");
  const search = { topicTimeoutMs, timeoutMs: brokers.requestTimeoutMs, wait };
  const listed = sources.map(async (source) => {
    if (typeof source !== "string") return [toPlace(source)];
    const { partitions } = await metadata.lookUp(source, search);
    return partitions.map(({ partition }) => ({ topic: source, partition }));
  });
  return (await Promise.all(listed)).flat();
}

/** Formats a partition as `orders-0`. */
export function placeName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Indexes items by `partitionName`. */
export function byPlace<P extends TopicPartition>(places: readonly P[]): Map<string, P> {
  return new Map(places.map((place) => [placeName(place), place]));
}

/** Removes duplicates and sorts by topic, then by partition. */
export function inOrder<P extends TopicPartition>(places: readonly P[]): P[] {
  return [...byPlace(places).values()].sort((a, b) => {
    if (a.topic === b.topic) return a.partition - b.partition;
    return a.topic < b.topic ? -1 : 1;
  });
}
