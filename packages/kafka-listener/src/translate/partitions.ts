import { errorCode, type NodeId } from "@sordini/base";
import type { PartitionDescription } from "@sordini/broker";

/** Returns a partition's metadata in Kafka's form. `live` holds the unfenced brokers. */
export function toPartition(description: PartitionDescription, live: ReadonlySet<NodeId>) {
  const { partition, leader, leaderEpoch, replicas, isr } = description;
  return {
    errorCode: leader < 0 ? errorCode("LEADER_NOT_AVAILABLE") : 0,
    partitionIndex: partition,
    leaderId: leader,
    leaderEpoch,
    replicaNodes: replicas,
    isrNodes: isr,
    offlineReplicas: replicas.filter((nodeId) => !live.has(nodeId)),
    details: detailsOf(description),
  };
}

function detailsOf({ elr, lastKnownElr, reassignment }: PartitionDescription) {
  if (!elr?.length && !lastKnownElr?.length && reassignment === undefined) return null;
  const { adding = [], removing = [] } = reassignment ?? {};
  return { elr: elr ?? [], lastKnownElr: lastKnownElr ?? [], adding, removing };
}
