import { type Image as ClusterImage, topicByName } from "@sordini/metadata";
import { type Assignment, assignmentOf } from "../assignment.ts";
import { consumerAssignment, type TopicNamePartitions } from "../consumer-protocol.ts";

// Classic members know topics by name, the coordinator by id.

/** What is no more is left out, and so is what never was: clients may name any number. */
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

/** As a leader would have told it to the member. */
export function encodeAssignment(cluster: ClusterImage, assignment: Assignment): Uint8Array {
  const assignedPartitions = [...assignment].flatMap(([topicId, partitions]) => {
    const topic = cluster.topics.get(topicId)?.name;
    return topic === undefined ? [] : [{ topic, partitions }];
  });
  // All versions have the same fields, and every client reads the first.
  return consumerAssignment.encode({ assignedPartitions, userData: null }, 0);
}
