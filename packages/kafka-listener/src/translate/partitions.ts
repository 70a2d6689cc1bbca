import { errorCode, type NodeId } from "@sordini/base";
import type { PartitionDescription } from "@sordini/broker";

/** Returns a partition's metadata in Kafka's form. `live` holds the unfenced brokers. */
export function toPartition(
  { partition, leader, leaderEpoch, replicas, isr }: PartitionDescription,
  live: ReadonlySet<NodeId>,
) {
  return {
    errorCode: leader < 0 ? errorCode("LEADER_NOT_AVAILABLE") : 0,
    partitionIndex: partition,
    leaderId: leader,
    leaderEpoch,
    replicaNodes: replicas,
    isrNodes: isr,
    offlineReplicas: replicas.filter((nodeId) => !live.has(nodeId)),
  };
}
