import { preferredPartitionsMax } from "@sordini/base";
import { formatValue, invalid } from "../options/options.ts";
import type { TopicPartition } from "../types/topic.ts";

/** One topic of a heartbeat's preferred partitions. */
export interface PreferredPartitions {
  readonly topic: string;
  readonly partitions: number[];
}

/**
 * Validates the result of the `preferredPartitions` option and groups it by topic. It reads at most
 * `preferredPartitionsMax` partitions.
 */
export function toPreferred(result: Iterable<TopicPartition>): PreferredPartitions[] {
  if (typeof result?.[Symbol.iterator] !== "function") throw invalidResult(result);
  const partitions: TopicPartition[] = [];
  for (const given of result) {
    partitions.push(checkPartition(given));
    if (partitions.length === preferredPartitionsMax) break;
  }
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
    topic,
    partitions: ofTopic.map(({ partition }) => partition),
  }));
}

function checkPartition(given: TopicPartition): TopicPartition {
  const isValid =
    typeof given?.topic === "string" && Number.isInteger(given.partition) && given.partition >= 0;
  if (!isValid) throw invalidResult(given);
  return given;
}

function invalidResult(value: unknown): Error {
  return invalid(
    `preferredPartitions must return a list of { topic, partition }, got ${formatValue(value)}`,
  );
}
