import type { Epoch, NodeId } from "@sordini/base";
import { predatesQuorumRecovery } from "./quorum-recovery.ts";
import type { PartitionState, ReplicaRemoval } from "./records.ts";

// A partition remembers which brokers it has left. This is the proof that a broker needs in order
// to delete a log, even if it was down at the time and now starts from a snapshot
// (docs/design/replica-lifecycle.md).

/** A broker whose removal has been forgotten quarantines its log instead of deleting it. */
const removalsKeptMax = 16;

/** Returns the leader epoch that began with the broker's latest removal, or -1 if there is none. */
export function removalEpochOf({ removals }: PartitionState, brokerId: NodeId): Epoch {
  return removals?.find((removal) => removal.brokerId === brokerId)?.leaderEpoch ?? -1;
}

/**
 * Like `removalEpochOf`, but returns -1 for a removal that predates a quorum recovery. The lost
 * metadata may have moved the partition back to that broker, which could now have the only copy.
 */
export function provenRemovalEpochOf(state: PartitionState, brokerId: NodeId): Epoch {
  const epoch = removalEpochOf(state, brokerId);
  return predatesQuorumRecovery(state, epoch) ? -1 : epoch;
}

/**
 * Like `removalEpochOf`, but assumes that a broker that is being added had a removal, if the
 * partition may have forgotten some. A forgotten removal is no later than the oldest kept one.
 */
export function possibleRemovalEpochOf(state: PartitionState, brokerId: NodeId): Epoch {
  const { removals = [], reassignment } = state;
  const mayBeForgotten =
    removals.length >= removalsKeptMax && reassignment?.adding.includes(brokerId);
  const oldest = mayBeForgotten ? removals[0] : undefined;
  return Math.max(removalEpochOf(state, brokerId), oldest?.leaderEpoch ?? -1);
}

/** Returns the removals of a partition after a change of its replicas, oldest first. */
export function removalsAfter(
  before: PartitionState,
  { replicas, leaderEpoch }: Pick<PartitionState, "replicas" | "leaderEpoch">,
): readonly ReplicaRemoval[] | undefined {
  const removed = before.replicas.filter((brokerId) => !replicas.includes(brokerId));
  if (removed.length === 0) return before.removals;
  const earlier = (before.removals ?? []).filter(({ brokerId }) => !removed.includes(brokerId));
  const latest = removed.map((brokerId) => ({ brokerId, leaderEpoch }));
  return [...earlier, ...latest].slice(-Math.max(removalsKeptMax, latest.length));
}
