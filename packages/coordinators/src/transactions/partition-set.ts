import type { TopicPartition } from "@sordini/metadata";

/** The partitions of a transaction, grouped by topic as in its record, in the order of addition. */
export type PartitionSet = readonly {
  readonly topic: string;
  readonly partitionIds: readonly number[];
}[];

export const noPartitions: PartitionSet = [];

export function hasPartition(set: PartitionSet, { topic, partition }: TopicPartition): boolean {
  return set.some((entry) => entry.topic === topic && entry.partitionIds.includes(partition));
}

export function countPartitions(set: PartitionSet): number {
  return set.reduce((count, { partitionIds }) => count + partitionIds.length, 0);
}

export function listPartitions(set: PartitionSet): readonly TopicPartition[] {
  return set.flatMap(({ topic, partitionIds }) =>
    partitionIds.map((partition) => ({ topic, partition })),
  );
}

/** Returns the union. Only the topics that `added` names are copied. */
export function withPartitions(set: PartitionSet, added: readonly TopicPartition[]): PartitionSet {
  const byTopic = new Map(set.map((entry) => [entry.topic, entry]));
  for (const [topic, partitions] of Map.groupBy(added, (each) => each.topic)) {
    const ids = new Set(byTopic.get(topic)?.partitionIds);
    for (const { partition } of partitions) ids.add(partition);
    byTopic.set(topic, { topic, partitionIds: [...ids] });
  }
  return [...byTopic.values()];
}
