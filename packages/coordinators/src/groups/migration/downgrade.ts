import { utf8Encode } from "@sordini/base";
import {
  type ClassicMemberMetadata,
  type ConsumerGroup,
  initialAssignment,
} from "../consumer/group.ts";
import { deleteMember } from "../consumer/write.ts";
import { selectProtocol, memberOf, writeGeneration } from "../classic/generation.ts";
import { beginRebalance } from "../classic/rebalance.ts";
import type { Draft } from "../draft.ts";
import { deleteConsumerGroup } from "../tombstones.ts";
import type { ClassicMember } from "../image.ts";
import { downgradeBytesMax } from "../limits.ts";
import { emptyMembership, type ClassicMembership, withMember } from "../live-group.ts";
import { encodeAssignment } from "./names.ts";

/** Returns whether the group has members and all of them use the classic protocol. */
export function hasOnlyClassicMembers({ members }: ConsumerGroup): boolean {
  const present = members.values();
  return present.length > 0 && present.every((member) => member.classicMemberMetadata !== null);
}

/**
 * Converts a consumer group back to a classic group. The members keep their assignments and then
 * rebalance, which reassigns the partitions of the member that left last. If the classic record
 * would not fit in a batch, the group stays a consumer group, because otherwise that member could
 * never leave.
 */
export function downgrade(draft: Draft, group: ConsumerGroup): void {
  const { now, context } = draft;
  let membership: ClassicMembership = {
    ...emptyMembership,
    protocolType: "consumer",
    wakeAt: draft.membership.wakeAt,
  };
  for (const member of group.members.values()) {
    const { memberId, instanceId, clientId, clientHost, rebalanceTimeoutMs } = member;
    const metadata = member.classicMemberMetadata as ClassicMemberMetadata;
    const { sessionTimeoutMs, supportedProtocols: protocols } = metadata;
    const timeouts = { sessionTimeoutMs, rebalanceTimeoutMs, deadline: now + sessionTimeoutMs };
    const identity = { memberId, instanceId, clientId, clientHost };
    membership = withMember(membership, { ...identity, ...timeouts, protocols });
  }
  const protocol = selectProtocol(membership);
  const members = membership.members.values().map((member) => {
    const { assigned } = group.assignments.get(member.memberId) ?? initialAssignment;
    return memberOf(member, protocol, encodeAssignment(context.cluster, assigned));
  });
  if (members.reduce((sum, member) => sum + bytesOf(member), 0) > downgradeBytesMax) return;
  for (const { memberId } of group.members.values()) deleteMember(draft, memberId);
  deleteConsumerGroup(draft);
  draft.setLive(membership);
  const leader = members[0]?.memberId ?? null;
  // The generation is the group epoch, which no member's epoch exceeds (I40).
  writeGeneration(draft, {
    protocolType: "consumer",
    generation: group.epoch,
    protocol,
    leader,
    isSettled: true,
    members,
  });
  beginRebalance(draft);
}

/** Returns the member's size in a group metadata record, ignoring fixed-size fields. */
function bytesOf(member: ClassicMember): number {
  const { memberId, instanceId, clientId, clientHost, subscription, assignment } = member;
  const names = [memberId, instanceId, clientId, clientHost].join("");
  return utf8Encode(names).length + subscription.length + assignment.length;
}
