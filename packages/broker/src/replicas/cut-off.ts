// What a leader makes of its followers while it has no controller to change the ISR.

import { type Clock, type Failure, failure, type NodeId } from "@sordini/base";
import { type FollowerProgress, hasTooFewInSync, type Leader } from "@sordini/replication";
import { controllerShortTimeoutMs } from "../limits.ts";

export interface FollowerContacts {
  readonly clock: Clock;
  /** True if this broker reaches neither the follower nor a controller that could remove it. */
  isCutOffFrom(follower: FollowerProgress): boolean;
  /** True if the follower refuses connections, and no controller is left to remove it. */
  hasEnded(follower: FollowerProgress): boolean;
}

const noMembers: readonly NodeId[] = [];

/** Returns an error if the leader cannot commit, and would not hear that it has been replaced. */
export function checkCutOff(leader: Leader, name: string, host: FollowerContacts): Failure | null {
  const lagsSinceMs = host.clock.monotonicMs() - controllerShortTimeoutMs;
  const lost = leader.followers.find((follower) => {
    const isLagging = follower.durableEnd < leader.logEnd && follower.caughtUpAtMs < lagsSinceMs;
    return follower.inIsr && isLagging && host.isCutOffFrom(follower);
  });
  if (lost === undefined) return null;
  return failure(
    "NOT_LEADER_OR_FOLLOWER",
    `This broker may no longer be the leader of ${name}: it has lost contact with the ` +
      `active controller and with broker ${lost.nodeId}`,
  );
}

/** Returns the ISR members that cannot lead instead of this replica, because they have ended. */
export function endedMembers({ followers }: Leader, host: FollowerContacts): readonly NodeId[] {
  if (followers.every(({ inIsr, attached }) => attached || !inIsr)) return noMembers;
  const ended = followers.filter((follower) => follower.inIsr && host.hasEnded(follower));
  return ended.map(({ nodeId }) => nodeId);
}

/** Returns whether so many members have ended that `acks=1` waits only for the connected ones. */
export function outlivesIsr(leader: Leader, host: FollowerContacts): boolean {
  const ended = endedMembers(leader, host);
  const isKnown = ({ nodeId, inIsr, attached }: FollowerProgress) =>
    !inIsr || attached || ended.includes(nodeId);
  return ended.length > 0 && hasTooFewInSync(leader, ended) && leader.followers.every(isKnown);
}
