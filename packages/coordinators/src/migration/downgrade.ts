import { utf8Encode } from "@sordini/base";
import { type ClassicMemberMetadata, type ConsumerGroup, newPart } from "../consumer/group.ts";
import { erase } from "../consumer/write.ts";
import { electedProtocol, memberOf, writeGeneration } from "../classic/generation.ts";
import { beginRebalance } from "../classic/rebalance.ts";
import type { Draft } from "../draft.ts";
import { forgetConsumerGroup } from "../forget-group.ts";
import type { ClassicMember } from "../image.ts";
import { downgradeBytesMax } from "../limits.ts";
import { emptyRoster, type Roster, withMember } from "../roster.ts";
import { encodeAssignment } from "./names.ts";

/** Nobody is left to whom the coordinator would have to assign. */
export function isClassicAgain({ members }: ConsumerGroup): boolean {
  const present = members.values();
  return present.length > 0 && present.every((member) => member.classicMemberMetadata !== null);
}

/**
 * The members assign among themselves again: they go on with what they have, and are called
 * together, since nobody has shared out what the last of the others has left. Where a batch has no
 * room for their generation the coordinator goes on assigning: that last one could never leave.
 */
export function downgrade(draft: Draft, group: ConsumerGroup): void {
  const { now, context } = draft;
  let roster: Roster = { ...emptyRoster, protocolType: "consumer", wakeAt: draft.roster.wakeAt };
  for (const member of group.members.values()) {
    const { memberId, instanceId, clientId, clientHost, rebalanceTimeoutMs } = member;
    const metadata = member.classicMemberMetadata as ClassicMemberMetadata;
    const { sessionTimeoutMs, supportedProtocols: protocols } = metadata;
    const timeouts = { sessionTimeoutMs, rebalanceTimeoutMs, deadline: now + sessionTimeoutMs };
    const identity = { memberId, instanceId, clientId, clientHost };
    roster = withMember(roster, { ...identity, ...timeouts, protocols });
  }
  const protocol = electedProtocol(roster);
  const members = roster.members.values().map((member) => {
    const { assigned } = group.parts.get(member.memberId) ?? newPart;
    return memberOf(member, protocol, encodeAssignment(context.cluster, assigned));
  });
  if (members.reduce((sum, member) => sum + bytesOf(member), 0) > downgradeBytesMax) return;
  for (const { memberId } of group.members.values()) erase(draft, memberId);
  forgetConsumerGroup(draft);
  draft.enroll(roster);
  const leader = members[0]?.memberId ?? null;
  // Not that of a member that has not come so far: whoever left was in this one (I40).
  const generation = group.epoch;
  const facts = { protocolType: "consumer", generation, protocol, leader, isSettled: true };
  writeGeneration(draft, { ...facts, members });
  beginRebalance(draft);
}

/** In a generation's record, but for a few lengths and numbers. */
function bytesOf(member: ClassicMember): number {
  const { memberId, instanceId, clientId, clientHost, subscription, assignment } = member;
  const names = [memberId, instanceId, clientId, clientHost].join("");
  return utf8Encode(names).length + subscription.length + assignment.length;
}
