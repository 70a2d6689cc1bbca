import { assert, type Epoch, isFailure } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { type Leader, leaderFor } from "@sordini/replication";
import type { PartitionFailure } from "../api.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { type LeaderReplica, leaderReplicaOf } from "./leader-replica.ts";
import type { PartitionTable } from "./partition-table.ts";

/** A partition as a client means it: -1 for an epoch that it does not know. */
export interface PartitionWithEpoch extends PartitionRef {
  readonly leaderEpoch: Epoch;
}

/** Where to look for it. */
export interface ReplicaLookup {
  readonly partitions: PartitionTable;
  readonly view: ClusterView;
}

/**
 * The partition that a client asked for, if it came to the right place; else what it is answered,
 * with the leader where one is known.
 */
export function findLeaderReplica(
  { partitions, view }: ReplicaLookup,
  asked: PartitionWithEpoch,
): LeaderReplica | PartitionFailure {
  const partition = partitions.get(asked);
  if (partition === undefined || partition.log === null) {
    return partition?.logError ?? view.notLeaderError(asked);
  }
  const leader = leaderFor(partition.replica, asked.leaderEpoch);
  if (isFailure<Leader>(leader)) {
    // If the log failed while loading its producer state, the elected leader reports that error.
    const isStuck = partition.replica.role !== "leader" && view.isLeader(asked);
    return (isStuck ? partition.logError : null) ?? view.withLeader(leader, asked);
  }
  const led = leaderReplicaOf(partition);
  assert(led !== null, "who has a leader's state leads");
  return led;
}
