import { type Image as ClusterImage, topicByName } from "@sordini/metadata";
import { type Assignment, assignmentOf } from "../assignment.ts";
import { consumerAssignment, type TopicNamePartitions } from "../consumer-protocol.ts";

// Classic members identify topics by name, whereas a consumer group identifies them by id.

/** Converts topic names to ids, and drops any partitions that do not exist. */
export function withIds(cluster: ClusterImage, named: readonly TopicNamePartitions[]): Assignment {
  return assignmentOf(
    named.flatMap(({ topic, partitions }) => {
      const known = topicByName(cluster, topic);
      if (known === undefined) return [];
      const present = partitions.filter((partition) => known.partitions.has(partition));
      return [{ topicId: known.topicId, partitions: present }];
    }),
  );
}

/** Encodes an assignment as the leader of a classic group would. */
export function encodeAssignment(cluster: ClusterImage, assignment: Assignment): Uint8Array {
  const assignedPartitions = [...assignment].flatMap(([topicId, partitions]) => {
    const topic = cluster.topics.get(topicId)?.name;
    return topic === undefined ? [] : [{ topic, partitions }];
  });
  // All versions have the same fields, and every client can read version 0.
  // A downgraded group keeps the bytes, which must not hold on to a shared buffer.
  return consumerAssignment.encode({ assignedPartitions, userData: null }, 0).slice();
}
