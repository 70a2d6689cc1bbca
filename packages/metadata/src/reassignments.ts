import type { NodeId } from "@sordini/base";
import { type Image, partitionsIn } from "./image.ts";
import type { PartitionState } from "./records.ts";

// While a partition moves, `replicas` lists both the old and the new brokers, so its length is not
// a replication factor. Use these functions instead of reading `replicas` directly.

type Assigned = Pick<PartitionState, "replicas" | "reassignment">;

/** Returns the replicas that the partition will have when its move, if any, has completed. */
export function targetReplicas({ replicas, reassignment }: Assigned): readonly NodeId[] {
  if (reassignment === undefined) return replicas;
  return replicas.slice(0, replicas.length - reassignment.removing.length);
}

/** Returns the replicas that the partition had before its move, if any, started. */
export function originalReplicas({ replicas, reassignment }: Assigned): readonly NodeId[] {
  return reassignment?.original ?? replicas;
}

/** Returns true if the ISR is too small. Replicas that a move adds are not expected (KIP-352). */
export function isUnderReplicated(state: Assigned & Pick<PartitionState, "isr">): boolean {
  return state.isr.length < originalReplicas(state).length;
}

/** Returns true if the balancer is moving the partition. An operator's move has no reason. */
export function isMovedByBalancer({ reassignment }: Assigned): boolean {
  return reassignment?.reason !== undefined;
}

/** Returns true if two lists have the same brokers in the same order. */
export function isSameReplicaList(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((brokerId, index) => brokerId === b[index]);
}

/** Returns the partitions that are moving, sorted by topic id and partition. */
export function reassignmentsOf(image: Image): readonly PartitionState[] {
  return partitionsIn(image, image.reassignments);
}

/** Returns the number of partitions that are moving. */
export function reassignmentCount({ reassignments }: Image): number {
  let count = 0;
  for (const numbers of reassignments.values()) count += numbers.length;
  return count;
}
