import { type NewTopic, string } from "@sordini/client";
import type { Shape } from "../cluster/shape.ts";

/** The topics of a run that restores whole clusters. */
export const topics = {
  /** Has plain and transactional records in three partitions. */
  events: textTopic("events"),
  /** Is compacted all the time. */
  balances: textTopic("balances"),
  /** Is compacted too, but has no transactions, which often keep the cleaner below a cut. */
  prices: textTopic("prices"),
  tiered: textTopic("tiered"),
  /** Loses its records to DeleteRecords soon after they are written. */
  trimmed: textTopic("trimmed"),
  jobs: textTopic("jobs"),
  deadJobs: textTopic("dead-jobs"),
  /** Receives the scheduled records. */
  reminders: textTopic("reminders"),
};

export type TextTopic = ReturnType<typeof textTopic>;

export const eventPartitions = 3;
export const queueGroup = "workers";

/** Groups commit offsets for this partition, which has `positionsMax` records from the start. */
export const consumed = { topic: "consumed", partition: 0 };
export const positionsMax = 1_000;

export function textTopic(name: string) {
  return { name, key: string, value: string };
}

/** Returns the definitions of the topics. The tiered one keeps its local records at first. */
export function topicDefinitions({ replicationFactor }: Shape): NewTopic[] {
  const compaction = {
    "cleanup.policy": "compact",
    "min.cleanable.dirty.ratio": "0.01",
    "delete.retention.ms": "100",
    "segment.ms": "30",
  };
  const configs: Record<string, Record<string, string>> = {
    [topics.balances.name]: compaction,
    [topics.prices.name]: compaction,
    [topics.tiered.name]: { "remote.storage.enable": "true", "segment.ms": "200" },
    [topics.deadJobs.name]: { "errors.deadletterqueue.group.enable": "true" },
  };
  return [consumed.topic, ...Object.values(topics).map(({ name }) => name)].map((name) => {
    const partitions = name === topics.events.name ? eventPartitions : 1;
    return { name, partitions, replicationFactor, config: configs[name] ?? {} };
  });
}

/** Names the item that a record sets. Keys are unique, except in the compacted topics. */
export function itemOf({ name }: TextTopic, key: string | null): string {
  return `${name}/${key}`;
}

export function schemaItemOf(subject: string): string {
  return `schema of ${subject}`;
}

export function offsetItemOf(group: string): string {
  return `offset of ${group}`;
}
