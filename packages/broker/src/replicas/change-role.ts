import { unreachable } from "@sordini/base";
import type { RoleChange } from "@sordini/replication";
import type { PartitionFailure } from "../api.ts";
import { FollowerReplica, type FollowedHost, followedOf } from "./follower-replica.ts";
import { LeaderReplica, type LedHost, ledOf } from "./leader-replica.ts";
import { Idle, type Partition, type PartitionHost } from "./partition.ts";

/** What replicas and their roles ask of the broker around them. */
export interface ReplicaHosts {
  readonly partition: PartitionHost;
  readonly led: LedHost;
  readonly followed: FollowedHost;
}

/**
 * Gives the replica the role that a new leader epoch means for it. A leader that is elected again
 * and a follower that gets another leader stay what they are; any other role ends, with `why` for
 * whoever waits there.
 */
export function takeRole(
  partition: Partition,
  { replica: state, output }: RoleChange,
  { hosts, why }: { readonly hosts: ReplicaHosts; readonly why: PartitionFailure },
): void {
  switch (state.role) {
    case "leader": {
      const before = ledOf(partition);
      before?.electedAgain(state, why);
      const led = before ?? new LeaderReplica(partition, state, hosts.led);
      if (before === null) partition.take(led, why);
      led.begin(output);
      return;
    }
    case "follower": {
      const before = followedOf(partition);
      const followed = before ?? new FollowerReplica(partition, state, hosts.followed);
      if (before === null) partition.take(followed, why);
      followed.follow(state);
      return;
    }
    case "offline":
      partition.take(new Idle(state), why);
      return;
    default:
      unreachable(state);
  }
}
