import { type Failure, failure, quoted } from "@sordini/base";
import { checkJoinRequest, newMemberId } from "../classic/join-group.ts";
import {
  type Done,
  done,
  type Heartbeat,
  type Identity,
  type JoinGroup,
  type JoinGroupReply,
  type LeaveGroup,
  type LeaveGroupReply,
  type MemberIdRequired,
  type SyncGroup,
  type SyncGroupReply,
} from "../commands.ts";
import { beginEpoch } from "../consumer/epoch.ts";
import { type ConsumerGroup, type MemberAssignment, initialAssignment } from "../consumer/group.ts";
import { removeMembers } from "../consumer/leave.ts";
import { subscribe, replaceStaticMember } from "../consumer/members.ts";
import { mustReconcile, reconcile } from "../consumer/reconcile.ts";
import { renewSession } from "../consumer/sessions.ts";
import { readSubscription } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import { fencedInstance, groupIsFull, rebalancing, unknownMember } from "../errors.ts";
import { copyProtocols } from "../live-group.ts";
import { encodeAssignment, withIds } from "./names.ts";

// These functions serve a classic member of a consumer group. The member is never the leader, and
// its generation is its member epoch. It takes each reconciliation step by rejoining, where a
// KIP-848 member would take it in a heartbeat.

/**
 * Handles JoinGroup. The response is immediate, because the member does not wait for the others.
 */
export function planJoinMixedGroup(
  draft: Draft,
  command: JoinGroup,
): JoinGroupReply | MemberIdRequired | Failure {
  const refused = checkJoinRequest(draft, command) ?? checkProtocols(draft, command);
  if (refused !== null) return refused;
  const { instanceId, protocols, protocolType, rebalanceTimeoutMs, sessionTimeoutMs } = command;
  const memberId = command.memberId || newMemberId(draft, command);
  if (command.memberId === "" && instanceId === null && command.supportsMemberIdRequired) {
    const message = `Rejoin the group with member id ${memberId}`;
    return { ...failure("MEMBER_ID_REQUIRED", message), memberId };
  }
  // Only a new process may take over an instance id. A known member id may have been fenced (I42).
  const isKnown = instanceId !== null && command.memberId !== "";
  const rejected = isKnown ? checkMember(draft, command) : admit(draft, { ...command, memberId });
  if (rejected !== null) return rejected;
  const { topics, rackId, ownedPartitions } = subscriptionOf(command);
  const subscription = {
    ...command,
    memberId,
    rackId,
    rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? sessionTimeoutMs : rebalanceTimeoutMs,
    subscribedTopicNames: topics,
    subscribedTopicRegex: "",
    serverAssignor: null,
  };
  const metadata = { sessionTimeoutMs, supportedProtocols: copyProtocols(protocols) };
  if (subscribe(draft, subscription, metadata)) beginEpoch(draft);
  reconcile(draft, memberId, withIds(draft.context.cluster, ownedPartitions));
  renewSession(draft, memberId);
  const generation = currentAssignmentOf(draft, memberId).epoch;
  const protocol = protocols[0]?.name ?? "";
  return {
    kind: "joinGroup",
    memberId,
    generation,
    protocolType,
    protocol,
    leader: "",
    members: [],
    skipAssignment: false,
  };
}

function subscriptionOf({ protocols }: JoinGroup) {
  const subscription = readSubscription(protocols[0]?.metadata ?? new Uint8Array(0));
  return subscription ?? { topics: [], rackId: null, ownedPartitions: [] };
}

function checkProtocols(
  { groupId, consumerGroup }: Draft,
  { memberId, protocolType, protocols }: JoinGroup,
): Failure | null {
  const isReadable = protocols.every(({ metadata }) => readSubscription(metadata) !== null);
  if (protocolType !== "consumer" || protocols.length === 0 || !isReadable) {
    return failure(
      "INCONSISTENT_GROUP_PROTOCOL",
      `Group ${quoted(groupId)} is a consumer group, and this member does not send a consumer ` +
        "subscription. Give each application its own group.id.",
    );
  }
  // The classic members need a common protocol in case the group is downgraded.
  const known = (consumerGroup?.members.values() ?? [])
    .filter((member) => member.memberId !== memberId && member.classicMemberMetadata !== null)
    .map((member) => member.classicMemberMetadata?.supportedProtocols.map(({ name }) => name));
  if (protocols.some(({ name }) => known.every((names) => names?.includes(name)))) return null;
  return failure(
    "INCONSISTENT_GROUP_PROTOCOL",
    `The member supports none of the protocols of group ${quoted(groupId)} ` +
      `(${known[0]?.join(", ")}). Add one to partition.assignment.strategy.`,
  );
}

function admit(draft: Draft, { memberId, instanceId }: Identity): Failure | null {
  const group = draft.consumerGroup as ConsumerGroup;
  const holder = instanceId === null ? undefined : group.instances.get(instanceId);
  if (holder !== undefined && holder !== memberId) {
    return replaceStaticMember(draft, group, { replacedId: holder, memberId, isClassic: true });
  }
  const { consumerGroupSizeMax } = draft.context.settings;
  if (group.members.has(memberId) || group.members.size < consumerGroupSizeMax) return null;
  return groupIsFull(draft.groupId, group.members.size);
}

function currentAssignmentOf({ consumerGroup }: Draft, memberId: string): MemberAssignment {
  return consumerGroup?.assignments.get(memberId) ?? initialAssignment;
}

/** Handles SyncGroup by returning the member's current assignment. */
export function planSyncMixedGroup(draft: Draft, command: SyncGroup): SyncGroupReply | Failure {
  const { memberId, generation } = command;
  const refused = checkMember(draft, command) ?? checkEpoch(draft, memberId, generation);
  if (refused !== null) return refused;
  const { epoch, state, assigned } = currentAssignmentOf(draft, memberId);
  if (epoch < (draft.consumerGroup?.epoch ?? 0) && state !== "unrevoked") {
    return rebalancing(draft.groupId);
  }
  renewSession(draft, memberId);
  const metadata = draft.consumerGroup?.members.get(memberId)?.classicMemberMetadata;
  return {
    kind: "syncGroup",
    protocolType: "consumer",
    protocol: metadata?.supportedProtocols[0]?.name ?? "",
    assignment: encodeAssignment(draft.context.cluster, assigned),
  };
}

/** Handles Heartbeat. REBALANCE_IN_PROGRESS makes the member rejoin for its next step. */
export function planHeartbeatInMixedGroup(draft: Draft, command: Heartbeat): Done | Failure {
  const { memberId, generation } = command;
  const refused = checkMember(draft, command) ?? checkEpoch(draft, memberId, generation);
  if (refused !== null) return refused;
  renewSession(draft, memberId);
  const mustJoin = mustReconcile(draft.consumerGroup as ConsumerGroup, memberId);
  return mustJoin ? rebalancing(draft.groupId) : done;
}

/** Handles LeaveGroup, which administrators also use to remove members of either protocol. */
export function planLeaveMixedGroup(draft: Draft, { members }: LeaveGroup): LeaveGroupReply {
  const removed = new Set<string>();
  const left = members.map((identity) => {
    const { instanceId } = identity;
    const holder = instanceId === null ? undefined : draft.consumerGroup?.instances.get(instanceId);
    const memberId = identity.memberId || (holder ?? "");
    const refused = checkAnyMember(draft, { memberId, instanceId });
    if (refused === null) removed.add(memberId);
    return { ...identity, failure: refused };
  });
  removeMembers(draft, [...removed], () => "left");
  return { kind: "leaveGroup", members: left };
}

/** Checks that `identity` is a member that uses the classic protocol. */
function checkMember(draft: Draft, identity: Identity): Failure | null {
  const refused = checkAnyMember(draft, identity);
  if (refused !== null) return refused;
  const member = draft.consumerGroup?.members.get(identity.memberId);
  const isClassic = (member?.classicMemberMetadata ?? null) !== null;
  return isClassic ? null : unknownMember(draft.groupId, identity.memberId);
}

function checkAnyMember({ groupId, consumerGroup }: Draft, identity: Identity): Failure | null {
  const { memberId, instanceId } = identity;
  const holder = instanceId === null ? memberId : consumerGroup?.instances.get(instanceId);
  if (holder === undefined) return unknownMember(groupId, memberId);
  if (holder !== memberId) return fencedInstance(groupId, instanceId as string);
  return consumerGroup?.members.has(memberId) === true ? null : unknownMember(groupId, memberId);
}

function checkEpoch(draft: Draft, memberId: string, generation: number): Failure | null {
  const { epoch } = currentAssignmentOf(draft, memberId);
  if (epoch === generation) return null;
  return failure(
    "ILLEGAL_GENERATION",
    `Member ${quoted(memberId)} is in generation ${epoch}, not ${generation}. Rejoin the group.`,
  );
}
