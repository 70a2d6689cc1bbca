import { type Failure, failure, quoted } from "@sordini/base";
import { type Assignment, filtered, keysOf, noPartitions } from "../assignment.ts";
import type { ConsumerHeartbeat, ConsumerHeartbeatReply } from "../commands.ts";
import { checkHeartbeat } from "../consumer/checks.ts";
import { type ConsumerMember, initialAssignment } from "../consumer/group.ts";
import { planConsumerHeartbeat } from "../consumer/heartbeat.ts";
import { renewSession } from "../consumer/sessions.ts";
import { writeMember, writeAssignment, writeTarget } from "../consumer/write.ts";
import { readAssignment, readSubscription } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import { deleteClassicGroup } from "../tombstones.ts";
import { groupIsFull, rebalancing } from "../errors.ts";
import { emptyMembership, type LiveMember } from "../live-group.ts";
import { withIds } from "./names.ts";

/**
 * Converts a classic group to a consumer group when its first KIP-848 member joins. The existing
 * members keep their assignments and continue to use the classic protocol (mixed-group.ts).
 */
export function planUpgrade(
  draft: Draft,
  command: ConsumerHeartbeat,
): ConsumerHeartbeatReply | Failure {
  const refused = checkHeartbeat(draft, command);
  if (refused !== null) return refused;
  const members = draft.membership.members.values().map((member) => converted(draft, member));
  if (members.includes(null)) {
    return failure(
      "GROUP_ID_NOT_FOUND",
      `Classic group ${quoted(draft.groupId)} cannot be upgraded because its members use a ` +
        "custom protocol. Stop them first, or set group.protocol=classic.",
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
  /**
   * The partitions that the member reported as owned when it last joined. A cooperative member may
   * still be revoking some of them, because it rejoins only after it has done so.
   */
  readonly declared: Assignment;
}

/** Converts a classic member. Returns null if its subscription or assignment cannot be parsed. */
function converted({ group, membership, context }: Draft, member: LiveMember): Converted | null {
  const { protocols, sessionTimeoutMs, deadline: _, ...identity } = member;
  const inGeneration = group?.members.get(member.memberId);
  const subscription = readSubscription(protocols[0]?.metadata ?? new Uint8Array(0));
  // Until the leader has sent an assignment, the member owns what its subscription reports.
  const isAssigned = inGeneration !== undefined && group?.settledAt !== -1;
  const owned = isAssigned
    ? readAssignment(inGeneration.assignment)
    : (subscription?.ownedPartitions ?? null);
  if (membership.protocolType !== "consumer" || subscription === null || owned === null) {
    return null;
  }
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
    declared: withIds(context.cluster, subscription.ownedPartitions),
  };
}

/** Drops the classic membership and tells the members with waiting requests to rejoin. */
function dropClassicMembership(draft: Draft): void {
  const { groupId, membership } = draft;
  for (const call of membership.round?.waiting.values() ?? []) {
    draft.respond(call, rebalancing(groupId));
  }
  draft.setLive({ ...emptyMembership, wakeAt: membership.wakeAt });
}

function convert(draft: Draft, members: readonly Converted[]): void {
  const { groupId, lastGeneration: epoch } = draft;
  deleteClassicGroup(draft);
  dropClassicMembership(draft);
  const value = { epoch };
  draft.add({ kind: "consumerGroupMetadata", key: { groupId }, value });
  const taken = new Set<string>();
  // A faulty leader may have assigned one partition to two members. The first one keeps it.
  const take = (wanted: Assignment): Assignment => {
    const free = filtered(wanted, (topicId, partition) => !taken.has(`${topicId}:${partition}`));
    for (const key of keysOf(free)) taken.add(key);
    return free;
  };
  const owners = members.map((each) => ({ ...each, assigned: take(each.owned) }));
  for (const { member, assigned, declared } of owners) {
    const { memberId } = member;
    const revoking = take(declared);
    const state = revoking.size > 0 ? "unrevoked" : "stable";
    writeMember(draft, memberId, member);
    if (assigned !== noPartitions) writeTarget(draft, memberId, assigned);
    writeAssignment(draft, memberId, {
      ...initialAssignment,
      epoch,
      previousEpoch: epoch,
      state,
      assigned,
      revoking,
    });
    renewSession(draft, memberId);
  }
}
