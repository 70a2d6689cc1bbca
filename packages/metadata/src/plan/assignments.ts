import { bounded, type Failure, failure, type NodeId } from "@sordini/base";
import { counted } from "../counted.ts";
import { brokersOf, type Image, isLive } from "../image.ts";
import { placeReplicas } from "../placement.ts";
import type { PartitionRecord } from "../records.ts";
import type { PlanContext } from "./draft.ts";

export interface ReplicaAssignment {
  readonly partition: number;
  /** The first replica is the preferred leader. */
  readonly replicas: readonly NodeId[];
}

/** The replica lists of consecutive partitions. */
export type Assignment = readonly (readonly NodeId[])[];

/**
 * Places replicas automatically. Fails with INVALID_REPLICATION_FACTOR if too few brokers exist.
 */
export function assignByPlacement(
  image: Image,
  request: { readonly partitions: number; readonly replicationFactor: number },
  context: PlanContext,
): Assignment | Failure {
  const { replicationFactor } = request;
  const brokers = brokersOf(image).map((broker) => ({ ...broker, live: isLive(broker) }));
  if (replicationFactor > brokers.length) {
    return failure(
      "INVALID_REPLICATION_FACTOR",
      `Replication factor ${replicationFactor} needs ${counted(replicationFactor, "broker")}, ` +
        `but the cluster has ${brokers.length}`,
    );
  }
  if (!brokers.some((broker) => broker.live)) {
    const isAnyRunning = brokers.some((broker) => !broker.fenced);
    const advice = isAnyRunning
      ? "the running brokers are shutting down or have a full disk"
      : "start a broker";
    return failure(
      "INVALID_REPLICATION_FACTOR",
      `None of the cluster's ${brokers.length} brokers is available: ${advice}`,
    );
  }
  return placeReplicas(brokers, { ...request, rng: context.rng });
}

/**
 * Validates a manual assignment. Partition numbers must be consecutive from `firstPartition`, and
 * each partition needs `replicationFactor` distinct registered brokers, at least one of them live.
 * Returns INVALID_REPLICA_ASSIGNMENT otherwise.
 */
export function assignManually(
  image: Image,
  assignments: readonly ReplicaAssignment[],
  { firstPartition, replicationFactor }: { firstPartition: number; replicationFactor: number },
): Assignment | Failure {
  const sorted = assignments.toSorted((a, b) => a.partition - b.partition);
  for (const [i, { partition, replicas }] of sorted.entries()) {
    if (partition !== firstPartition + i) {
      const last = firstPartition + sorted.length - 1;
      return invalid(`Partitions ${firstPartition} to ${last} must each be assigned exactly once`);
    }
    const problem = checkReplicas(image, replicas, replicationFactor);
    if (problem !== null) return invalid(`Partition ${partition} ${problem}`);
  }
  return sorted.map(({ replicas }) => replicas);
}

function checkReplicas(
  image: Image,
  replicas: readonly NodeId[],
  replicationFactor: number,
): string | null {
  if (replicas.length === 0) return "has no replicas: specify at least one broker";
  if (replicas.length !== replicationFactor) {
    const count = counted(replicas.length, "replica");
    return `has ${count}, but the replication factor is ${replicationFactor}`;
  }
  if (new Set(replicas).size !== replicas.length)
    return `lists a broker more than once: ${bounded(replicas.join())}`;
  const unknown = replicas.find((id) => !image.brokers.has(id));
  if (unknown !== undefined) return `lists broker ${unknown}, which is not registered`;
  if (replicas.some((id) => isLive(image.brokers.get(id)))) return null;
  return `lists only brokers that are fenced or shutting down: ${bounded(replicas.join())}`;
}

function invalid(message: string): Failure {
  return failure("INVALID_REPLICA_ASSIGNMENT", message);
}

/**
 * Returns the record for a new partition. Its log is empty, so all live replicas are in sync, and
 * the first of them becomes the leader.
 */
export function newPartition(
  image: Image,
  id: { readonly topicId: string; readonly partition: number },
  replicas: readonly NodeId[],
): PartitionRecord {
  const live = replicas.filter((replica) => isLive(image.brokers.get(replica)));
  return {
    kind: "partition",
    v: 1,
    topicId: id.topicId,
    partition: id.partition,
    replicas,
    isr: live.toSorted((a, b) => a - b),
    leader: live[0] ?? -1,
    leaderEpoch: 0,
    partitionEpoch: 0,
  };
}
