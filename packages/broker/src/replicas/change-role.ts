import { unreachable } from "@sordini/base";
import type { RoleChange } from "@sordini/replication";
import type { PartitionFailure } from "../api.ts";
import { FollowerReplica, type FollowerHost, followerReplicaOf } from "./follower-replica.ts";
import { LeaderReplica, type LeaderHost, leaderReplicaOf } from "./leader-replica.ts";
import { IdleRole, type Partition, type PartitionHost } from "./partition.ts";

/** What replicas and their roles ask of the broker around them. */
export interface ReplicaHosts {
  readonly partition: PartitionHost;
  readonly led: LeaderHost;
  readonly followed: FollowerHost;
}

/**
 * Gives the replica the role that a new leader epoch means for it. A leader that is elected again
 * and a follower that gets another leader stay what they are; any other role ends, with `why` for
 * whoever waits there.
 */
export function switchRole(
  partition: Partition,
  { replica: state, output }: RoleChange,
  { hosts, why }: { readonly hosts: ReplicaHosts; readonly why: PartitionFailure },
): void {
  switch (state.role) {
    case "leader": {
      const before = leaderReplicaOf(partition);
      before?.onReelected(state, why);
      const led = before ?? new LeaderReplica(partition, state, hosts.led);
      if (before === null) partition.setRole(led, why);
      led.begin(output);
      return;
    }
    case "follower": {
      const before = followerReplicaOf(partition);
      const followed = before ?? new FollowerReplica(partition, state, hosts.followed);
      if (before === null) partition.setRole(followed, why);
      followed.follow(state);
      return;
    }
    case "offline":
      partition.setRole(new IdleRole(state), why);
      return;
    default:
      unreachable(state);
  }
}
