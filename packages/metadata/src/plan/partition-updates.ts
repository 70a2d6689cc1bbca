import type { Image } from "../image.ts";
import { reassignmentsOf } from "../reassignments.ts";
import type { PartitionState, PartitionUpdate } from "../records.ts";
import { nextLeaderEpoch } from "../replay-partitions.ts";
import type { PlanContext } from "./draft.ts";
import { leaderAfterHandover } from "./elections.ts";
import { completeMove } from "./moves.ts";

/** A partition, and the state that a command wants it to have. The epochs of `next` are ignored. */
export interface PartitionChange {
  readonly state: PartitionState;
  readonly next: PartitionState;
}

/**
 * Returns the record for a change, with the new epochs. Every change of a partition goes through
 * this function, so the same record also does what the change has made possible: it completes the
 * partition's move, and takes leadership away from a broker that is in maintenance or draining.
 */
export function updatePartition(
  image: Image,
  { state, next }: PartitionChange,
  context: PlanContext,
): PartitionUpdate {
  const after = completeMove(image, next, context) ?? next;
  const { replicas, reassignment } = after;
  const leader = leaderAfterHandover(image, after);
  const changed = {
    kind: "partitionChanged",
    v: 1,
    topicId: state.topicId,
    partition: state.partition,
    isr: after.isr.toSorted((a, b) => a - b),
    leader,
    leaderEpoch: nextLeaderEpoch(state, { leader, replicas }),
    partitionEpoch: state.partitionEpoch + 1,
  } as const;
  if (replicas === state.replicas && reassignment === state.reassignment) return changed;
  const reassigned = { ...changed, kind: "partitionReassigned", replicas } as const;
  return reassignment === undefined ? reassigned : { ...reassigned, reassignment };
}

/** Returns the records for the moves that a lower `min.insync.replicas` allows to complete. */
export function completeUnblockedMoves(
  image: Image,
  context: PlanContext,
): readonly PartitionUpdate[] {
  return reassignmentsOf(image).flatMap((state) => {
    const next = completeMove(image, state, context);
    return next === null ? [] : updatePartition(image, { state, next }, context);
  });
}
