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
import { type ConsumerGroup, type MemberPart, newPart } from "../consumer/group.ts";
import { removeMembers } from "../consumer/leave.ts";
import { subscribe, takePlace } from "../consumer/members.ts";
import { hasTask, reconcile } from "../consumer/reconcile.ts";
import { renewSession } from "../consumer/sessions.ts";
import { readSubscription } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import { fencedInstance, groupIsFull, rebalancing, unknownMember } from "../refusals.ts";
import { copied } from "../roster.ts";
import { encodeAssignment, withIds } from "./names.ts";

// A member that speaks the classic protocol in a group whose coordinator assigns. It is told that
// somebody else leads; each step for which others would get an answer to their heartbeat it takes
// by joining again. Its generation is its epoch.

/** It is answered at once: nobody waits for the others. */
export function planJoinMixedGroup(
  draft: Draft,
  command: JoinGroup,
): JoinGroupReply | MemberIdRequired | Failure {
  const refused = checkJoinRequest(draft, command) ?? checkProtocols(draft, command);
  if (refused !== null) return refused;
  const { instanceId, protocols, protocolType, rebalanceTimeoutMs, sessionTimeoutMs } = command;
  const memberId = command.memberId || newMemberId(draft, command);
  if (command.memberId === "" && instanceId === null && command.takesMemberId) {
    return { ...failure("MEMBER_ID_REQUIRED", `join again as member ${memberId}`), memberId };
  }
  // Only a new process takes an instance's place: one that has a member id may be replaced (I42).
  const isKnown = instanceId !== null && command.memberId !== "";
  const unfit = isKnown ? checkMember(draft, command) : admit(draft, { ...command, memberId });
  if (unfit !== null) return unfit;
  const { topics, rackId, ownedPartitions } = subscriptionOf(command);
  const said = {
    ...command,
    memberId,
    rackId,
    rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? sessionTimeoutMs : rebalanceTimeoutMs,
    subscribedTopicNames: topics,
    subscribedTopicRegex: "",
    serverAssignor: null,
  };
  const metadata = { sessionTimeoutMs, supportedProtocols: copied(protocols) };
  if (subscribe(draft, said, metadata)) beginEpoch(draft);
  reconcile(draft, memberId, withIds(draft.context.cluster, ownedPartitions));
  renewSession(draft, memberId);
  const generation = partOf(draft, memberId).epoch;
  const protocol = protocols[0]?.name ?? "";
  const nobody = { leader: "", members: [], skipAssignment: false };
  return { kind: "joinGroup", memberId, generation, protocolType, protocol, ...nobody };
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
      `the coordinator assigns to the members of group ${quoted(groupId)}, and cannot read what ` +
        "this one wants: give each application a group.id of its own",
    );
  }
  // The day may come on which they assign among themselves again.
  const known = (consumerGroup?.members.values() ?? [])
    .filter((member) => member.memberId !== memberId && member.classicMemberMetadata !== null)
    .map((member) => member.classicMemberMetadata?.supportedProtocols.map(({ name }) => name));
  if (protocols.some(({ name }) => known.every((names) => names?.includes(name)))) return null;
  return failure(
    "INCONSISTENT_GROUP_PROTOCOL",
    `members of group ${quoted(groupId)} know ${known[0]?.join(", ")}, and this one does not: ` +
      "add it to partition.assignment.strategy",
  );
}

function admit(draft: Draft, { memberId, instanceId }: Identity): Failure | null {
  const group = draft.consumerGroup as ConsumerGroup;
  const holder = instanceId === null ? undefined : group.instances.get(instanceId);
  if (holder !== undefined && holder !== memberId) {
    return takePlace(draft, group, { replacedId: holder, memberId, isClassic: true });
  }
  const { consumerGroupSizeMax } = draft.context.settings;
  if (group.members.has(memberId) || group.members.size < consumerGroupSizeMax) return null;
  return groupIsFull(draft.groupId, group.members.size);
}

function partOf({ consumerGroup }: Draft, memberId: string): MemberPart {
  return consumerGroup?.parts.get(memberId) ?? newPart;
}

/** What it has in its epoch. */
export function planSyncMixedGroup(draft: Draft, command: SyncGroup): SyncGroupReply | Failure {
  const { memberId, generation } = command;
  const refused = checkMember(draft, command) ?? checkEpoch(draft, memberId, generation);
  if (refused !== null) return refused;
  const { epoch, state, assigned } = partOf(draft, memberId);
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

export function planHeartbeatInMixedGroup(draft: Draft, command: Heartbeat): Done | Failure {
  const { memberId, generation } = command;
  const refused = checkMember(draft, command) ?? checkEpoch(draft, memberId, generation);
  if (refused !== null) return refused;
  renewSession(draft, memberId);
  const mustJoin = hasTask(draft.consumerGroup as ConsumerGroup, memberId);
  return mustJoin ? rebalancing(draft.groupId) : done;
}

/** Also how an administrator removes members, whichever protocol they speak. */
export function planLeaveMixedGroup(draft: Draft, { members }: LeaveGroup): LeaveGroupReply {
  const gone = new Set<string>();
  const left = members.map((identity) => {
    const { instanceId } = identity;
    const holder = instanceId === null ? undefined : draft.consumerGroup?.instances.get(instanceId);
    const memberId = identity.memberId || (holder ?? "");
    const refused = checkAnyMember(draft, { memberId, instanceId });
    if (refused === null) gone.add(memberId);
    return { ...identity, failure: refused };
  });
  removeMembers(draft, [...gone]);
  return { kind: "leaveGroup", members: left };
}

/** Whether it is a member that speaks the classic protocol. */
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
  const { epoch } = partOf(draft, memberId);
  if (epoch === generation) return null;
  const message = `member ${quoted(memberId)} is in generation ${epoch}, not in ${generation}`;
  return failure("ILLEGAL_GENERATION", `${message}: join again`);
}
