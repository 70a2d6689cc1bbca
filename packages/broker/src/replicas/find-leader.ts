import { assert, type Epoch, isFailure } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { type Leader, leaderFor } from "@sordini/replication";
import type { PartitionFailure } from "../api.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { type LeaderReplica, leaderReplicaOf } from "./leader-replica.ts";
import type { PartitionTable } from "./partition-table.ts";

/** A partition in a client's request, with the leader epoch that the client knows, or -1. */
export interface PartitionWithEpoch extends PartitionRef {
  readonly leaderEpoch: Epoch;
}

/** The state that is needed to look up a replica on this broker. */
export interface ReplicaLookup {
  readonly partitions: PartitionTable;
  readonly view: ClusterView;
}

/**
 * Returns the leader replica of the requested partition if it is on this broker. Otherwise returns
 * the error for the client, which names the current leader if one is known.
 */
export function findLeaderReplica(
  { partitions, view }: ReplicaLookup,
  requested: PartitionWithEpoch,
): LeaderReplica | PartitionFailure {
  const partition = partitions.get(requested);
  if (partition === undefined || partition.log === null) {
    return partition?.logError ?? view.notLeaderError(requested);
  }
  const leader = leaderFor(partition.replica, requested.leaderEpoch);
  if (isFailure<Leader>(leader)) {
    // If the log failed while loading its producer state, the elected leader reports that error.
    const isStuck = partition.replica.role !== "leader" && view.isLeader(requested);
    return (isStuck ? partition.logError : null) ?? view.withLeader(leader, requested);
  }
  const replica = leaderReplicaOf(partition);
  assert(replica !== null, "a partition with leader state must have the leader role");
  return replica;
}
