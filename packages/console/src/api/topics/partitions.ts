// A topic's page makes these queries separately, because their costs and their ACLs differ.

import type { Admin, PartitionDescription } from "@sordini/client";
import { throwIfAllFailed } from "../failures.ts";

export async function describePartitions(
  admin: Admin,
  topic: string,
): Promise<readonly PartitionDescription[]> {
  return (await admin.describeTopics([topic])).flatMap(({ partitions }) => partitions);
}

/** Leaves out the partitions without a leader, because their lookup would wait for an election. */
export async function readOffsets(admin: Admin, topic: string) {
  const online = (await describePartitions(admin, topic))
    .filter(({ leader }) => leader !== null)
    .map(({ partition }) => ({ topic, partition }));
  const starts = await admin.listOffsets(online, "earliest");
  const ends = await admin.listOffsets(online, "latest");
  return online.map(({ partition }, index) => ({
    partition,
    startOffset: starts[index]?.offset ?? null,
    endOffset: ends[index]?.offset ?? null,
  }));
}

/** Returns the size of each partition's leader replica. Throws if no leader reports its sizes. */
export async function readSizes(admin: Admin, topic: string) {
  const partitions = await describePartitions(admin, topic);
  const leaders = new Set(partitions.flatMap(({ leader }) => leader ?? []));
  const brokers = await admin.describeLogDirs([...leaders]);
  throwIfAllFailed(brokers);
  const sizes = brokers.flatMap(({ nodeId, logDirs }) =>
    logDirs
      .flatMap(({ replicas }) => replicas)
      .filter((each) => each.topic === topic && partitions[each.partition]?.leader === nodeId)
      .map(({ partition, sizeBytes }) => ({ partition, sizeBytes })),
  );
  const warnings = brokers.flatMap(({ nodeId, error }) =>
    error === null ? [] : `The sizes on broker ${nodeId} are unknown: ${error.message}`,
  );
  return { sizes, warnings };
}
