import { type NodeId, requiredIsrSize } from "@sordini/base";
import { eligibilityAfter } from "../eligibility.ts";
import type { Image } from "../image.ts";
import { originalReplicas, reassignmentsOf } from "../reassignments.ts";
import type { PartitionState, PartitionUpdate } from "../records.ts";
import { nextLeaderEpoch } from "../replay-partitions.ts";
import { registeredDefaultsOf } from "./replica-settings.ts";
import type { PlanContext } from "./draft.ts";
import { leaderAfterHandover } from "./elections.ts";
import { completeMove, minInSyncReplicas } from "./moves.ts";

/** A partition, and the state that a command wants. The epochs and `elr` of `next` are ignored. */
export interface PartitionChange {
  readonly state: PartitionState;
  readonly next: PartitionState;
  /** The replicas that may lack committed records, and so must not become or stay eligible. */
  readonly incomplete?: readonly NodeId[];
}

/**
 * Returns the record for a change, with the new epochs. Every change of a partition goes through
 * this function, so the same record also does what the change has made possible: it completes the
 * partition's move, and takes leadership away from a broker that is in maintenance, draining or
 * degraded. It also maintains the eligible leader replicas.
 */
export function updatePartition(
  image: Image,
  { state, next, incomplete = [] }: PartitionChange,
  context: PlanContext,
): PartitionUpdate {
  const after = completeMove(image, next, context) ?? next;
  const { replicas, reassignment, recoveryEpoch, intactEpochs, salvageEpoch, recoveryLogStart } =
    after;
  const leader = leaderAfterHandover(image, after);
  const minIsr = minIsrOf(image, { ...after, leader });
  const changed = {
    kind: "partitionChanged",
    v: 1,
    topicId: state.topicId,
    partition: state.partition,
    isr: after.isr.toSorted((a, b) => a - b),
    leader,
    leaderEpoch: nextLeaderEpoch(state, { leader, replicas }),
    partitionEpoch: state.partitionEpoch + 1,
    ...eligibilityAfter(state, after, { minIsr, incomplete }),
    ...(recoveryEpoch !== undefined && { recoveryEpoch }),
    ...(intactEpochs !== undefined && { intactEpochs }),
    ...(salvageEpoch !== undefined && { salvageEpoch }),
    ...(recoveryLogStart !== undefined && { recoveryLogStart }),
  } as const;
  const { isFactorAutomatic } = after;
  const hasSameReplicas = replicas === state.replicas && reassignment === state.reassignment;
  if (hasSameReplicas && isFactorAutomatic === state.isFactorAutomatic) return changed;
  return {
    ...changed,
    kind: "partitionReassigned",
    replicas,
    ...(reassignment && { reassignment }),
    ...(isFactorAutomatic && { isFactorAutomatic }),
  };
}

/**
 * Returns the size of the ISR below which the partition has eligible replicas. That is the smallest
 * ISR with which its leader commits records.
 */
export function minIsrOf(image: Image, state: PartitionState): number {
  const { leader } = state;
  if (leader === -1) return Number.POSITIVE_INFINITY;
  const setting = minInSyncReplicas(image, state, registeredDefaultsOf(image, leader));
  return requiredIsrSize(setting, originalReplicas(state).length);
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
