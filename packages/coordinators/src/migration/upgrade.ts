import { type Failure, failure, quoted } from "@sordini/base";
import { type Assignment, filtered, keysOf, noPartitions } from "../assignment.ts";
import type { ConsumerHeartbeat, ConsumerHeartbeatReply } from "../commands.ts";
import { checkHeartbeat } from "../consumer/checks.ts";
import { type ConsumerMember, newPart } from "../consumer/group.ts";
import { planConsumerHeartbeat } from "../consumer/heartbeat.ts";
import { renewSession } from "../consumer/sessions.ts";
import { writeMember, writePart, writeTarget } from "../consumer/write.ts";
import { readAssignment, readSubscription } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import { forgetClassicGroup } from "../forget-group.ts";
import { groupIsFull, rebalancing } from "../refusals.ts";
import { emptyRoster, type RosterMember } from "../roster.ts";
import { withIds } from "./names.ts";

/**
 * The first member that lets the coordinator assign comes to a classic group: the whole group
 * becomes one of those, and its members go on with what they have. They speak as before, and are
 * led as all others (mixed-group.ts).
 */
export function planUpgrade(
  draft: Draft,
  command: ConsumerHeartbeat,
): ConsumerHeartbeatReply | Failure {
  const refused = checkHeartbeat(draft, command);
  if (refused !== null) return refused;
  const members = draft.roster.members.values().map((member) => converted(draft, member));
  if (members.includes(null)) {
    return failure(
      "GROUP_ID_NOT_FOUND",
      `group ${quoted(draft.groupId)} is a classic one of members that share out in a way of ` +
        "their own: stop them first, or set group.protocol=classic",
    );
  }
  const { consumerGroupSizeMax } = draft.context.settings;
  if (members.length >= consumerGroupSizeMax) return groupIsFull(draft.groupId, members.length);
  convert(draft, members as readonly Converted[]);
  return planConsumerHeartbeat(draft, command, { isUpgrade: true });
}

interface Converted {
  readonly member: ConsumerMember;
  readonly owned: Assignment;
  /** What it had when it last joined: a cooperative member joins again once it has let go. */
  readonly claimed: Assignment;
}

/** Null: nobody knows what it wants, or has. */
function converted({ group, roster, context }: Draft, member: RosterMember): Converted | null {
  const { protocols, sessionTimeoutMs, deadline: _, ...identity } = member;
  const inGeneration = group?.members.get(member.memberId);
  const subscription = readSubscription(protocols[0]?.metadata ?? new Uint8Array(0));
  // Between two generations it has what it says to have kept.
  const isAssigned = inGeneration !== undefined && group?.settledAt !== -1;
  const owned = isAssigned
    ? readAssignment(inGeneration.assignment)
    : (subscription?.ownedPartitions ?? null);
  if (roster.protocolType !== "consumer" || subscription === null || owned === null) return null;
  const classicMemberMetadata = { sessionTimeoutMs, supportedProtocols: protocols };
  return {
    member: {
      ...identity,
      rackId: subscription.rackId,
      subscribedTopicNames: subscription.topics.toSorted(),
      subscribedTopicRegex: null,
      serverAssignor: null,
      classicMemberMetadata,
    },
    owned: withIds(context.cluster, owned),
    claimed: withIds(context.cluster, subscription.ownedPartitions),
  };
}

/** The members assign among themselves no more; whoever waits for that is to join again. */
export function disbandRoster(draft: Draft): void {
  const { groupId, roster } = draft;
  for (const call of roster.round?.waiting.values() ?? []) draft.wake(call, rebalancing(groupId));
  draft.enroll({ ...emptyRoster, wakeAt: roster.wakeAt });
}

function convert(draft: Draft, members: readonly Converted[]): void {
  const { groupId, lastGeneration: epoch } = draft;
  forgetClassicGroup(draft);
  disbandRoster(draft);
  draft.add({ kind: "consumerGroupMetadata", key: { groupId }, value: { epoch } });
  const taken = new Set<string>();
  // Whoever assigned may have given one partition to two: the first of them has it from now on.
  const take = (wanted: Assignment): Assignment => {
    const free = filtered(wanted, (topicId, partition) => !taken.has(`${topicId}:${partition}`));
    for (const key of keysOf(free)) taken.add(key);
    return free;
  };
  const parts = members.map((each) => ({ ...each, assigned: take(each.owned) }));
  for (const { member, assigned, claimed } of parts) {
    const { memberId } = member;
    const revoking = take(claimed);
    const state = revoking.size > 0 ? "unrevoked" : "stable";
    writeMember(draft, memberId, member);
    if (assigned !== noPartitions) writeTarget(draft, memberId, assigned);
    writePart(draft, memberId, {
      ...newPart,
      epoch,
      previousEpoch: epoch,
      state,
      assigned,
      revoking,
    });
    renewSession(draft, memberId);
  }
}
