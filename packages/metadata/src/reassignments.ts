import type { NodeId } from "@sordini/base";
import { type Image, partitionsIn } from "./image.ts";
import type { PartitionState } from "./records.ts";

// While a partition moves, `replicas` lists both the old and the new brokers, so its length is not
// a replication factor. These functions answer the questions that `replicas` answers otherwise.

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

/** A replica that a move is still copying does not count as missing (KIP-352). */
export function isUnderReplicated(state: Assigned & Pick<PartitionState, "isr">): boolean {
  return state.isr.length < originalReplicas(state).length;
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
