import { type Failure, failure, type Millis, quoted } from "@sordini/base";
import { compareText, topicByName } from "@sordini/metadata";
import { topicPartitionsOf } from "../assignment.ts";
import type { Draft } from "../draft.ts";
import { checkNames, groupIsFull, unknownMember } from "../errors.ts";
import { missingTopicHeartbeatMs, shareMemberIdLengthMax } from "../limits.ts";
import type { ShareHeartbeat, ShareHeartbeatReply } from "./commands.ts";
import { assignedTo, type ShareMember } from "./group.ts";
import { targetOf, timeoutsOf } from "./targets.ts";
import { addTopic, bumpEpoch, checkCreatable, checkRecordCount, notShareGroup } from "./write.ts";

/** Serves ShareGroupHeartbeat. It writes only if the member or its partitions have changed. */
export function planShareHeartbeat(
  draft: Draft,
  command: ShareHeartbeat,
): ShareHeartbeatReply | Failure {
  const refused =
    checkFields(draft, command) ?? checkCreatable(draft) ?? checkMember(draft, command);
  if (refused !== null) return refused;
  const { kind, memberId, memberEpoch, subscribedTopicNames } = command;
  if (memberEpoch === -1) {
    removeMember(draft, memberId);
    bumpEpoch(draft);
    return { kind, memberEpoch, heartbeatIntervalMs: 0, assignment: null };
  }
  renewSession(draft, memberId);
  const member = updateMember(draft, command);
  const isCurrent = memberEpoch === member.memberEpoch && subscribedTopicNames === null;
  return {
    kind,
    memberEpoch: member.memberEpoch,
    heartbeatIntervalMs: heartbeatIntervalMsOf(draft, member),
    assignment: isCurrent ? null : assignedTo(member),
  };
}

/** Gives the member a full session timeout from now. */
export function renewSession(draft: Draft, memberId: string): void {
  const { sessions, now } = draft;
  const timeoutMs = timeoutsOf(draft).sessionTimeoutMs;
  draft.setLive({ ...sessions, deadlines: sessions.deadlines.set(memberId, now + timeoutMs) });
  draft.wakeWithin(timeoutMs);
}

/** Removes a member and its session. Its locks are the concern of the partition leaders. */
export function removeMember(draft: Draft, memberId: string): void {
  const { groupId, sessions } = draft;
  draft.add({ kind: "shareMember", key: { groupId, memberId }, value: null });
  draft.setLive({ ...sessions, deadlines: sessions.deadlines.delete(memberId) });
}

function checkFields(draft: Draft, command: ShareHeartbeat): Failure | null {
  const { groupId, memberId, memberEpoch, rackId, clientId } = command;
  const names = command.subscribedTopicNames ?? [];
  const invalid = (message: string) => failure("INVALID_REQUEST", message);
  const empty = (["groupId", "memberId", "rackId"] as const).find(
    (field) => command[field]?.trim() === "",
  );
  if (empty !== undefined) return invalid(`${empty} must not be empty`);
  if (memberId.length > shareMemberIdLengthMax) {
    return invalid(`The member id is longer than ${shareMemberIdLengthMax} characters`);
  }
  if (memberEpoch < -1) return invalid(`The member epoch must be at least -1, not ${memberEpoch}`);
  if (memberEpoch === 0 && names.length === 0)
    return invalid("A member must subscribe to at least one topic when it joins");
  return (
    checkNames(groupId, [rackId ?? "", clientId, ...names]) ?? checkRecordCount(draft, names.length)
  );
}

function checkMember(draft: Draft, { memberId, memberEpoch }: ShareHeartbeat): Failure | null {
  const { groupId, shareGroup, context } = draft;
  const member = shareGroup?.members.get(memberId);
  if (memberEpoch === 0) {
    const sizeMax = context.settings.shareGroupSizeMax;
    const isFull = member === undefined && (shareGroup?.members.size ?? 0) >= sizeMax;
    return isFull ? groupIsFull(groupId, sizeMax) : null;
  }
  if (shareGroup === undefined) return notShareGroup(draft, groupId);
  if (member === undefined) return unknownMember(groupId, memberId);
  if ([-1, member.memberEpoch, member.previousEpoch].includes(memberEpoch)) return null;
  return failure(
    "FENCED_MEMBER_EPOCH",
    `Member ${quoted(memberId)} has epoch ${member.memberEpoch}, not ${memberEpoch}. ` +
      "Rejoin the group.",
  );
}

function updateMember(draft: Draft, command: ShareHeartbeat): ShareMember {
  const { groupId, memberId, clientId, clientHost, wantsAllPartitions = false } = command;
  const before = draft.shareGroup?.members.get(memberId);
  const names = new Set(command.subscribedTopicNames ?? before?.subscribedTopicNames);
  const subscribedTopicNames = [...names].sort(compareText);
  const topics = subscribedTopicNames
    .flatMap((name) => topicByName(draft.context.cluster, name) ?? [])
    .map(({ topicId, partitions }) => ({ topicId, partitionCount: partitions.size }));
  const rackId = command.rackId ?? before?.rackId ?? null;
  const isUnchanged = (part: Partial<ShareMember>) =>
    JSON.stringify({ ...before, ...part }) === JSON.stringify(before);
  const previous = wantsAllPartitions ? null : (before?.assigned ?? []);
  const subscription = { subscribedTopicNames, topics, assigned: previous };
  if (!isUnchanged(subscription)) bumpEpoch(draft);
  const assigned = wantsAllPartitions
    ? null
    : topicPartitionsOf(targetOf(draft, memberId, subscription));
  const fields = { rackId, clientId, clientHost, ...subscription, assigned };
  if (before !== undefined && isUnchanged(fields)) return before;
  const value =
    before !== undefined && isUnchanged({ ...subscription, assigned })
      ? { ...before, ...fields }
      : { memberEpoch: nextEpochOf(draft, before), previousEpoch: command.memberEpoch, ...fields };
  draft.add({ kind: "shareMember", key: { groupId, memberId }, value });
  for (const { topicId } of topics) addTopic(draft, topicId);
  return value;
}

/** Returns the group's epoch, after raising it if the member has that epoch already. */
function nextEpochOf(draft: Draft, member: ShareMember | undefined): number {
  const epoch = draft.shareGroup?.epoch ?? 0;
  return epoch === member?.memberEpoch ? bumpEpoch(draft) : epoch;
}

function heartbeatIntervalMsOf(draft: Draft, member: ShareMember): Millis {
  const intervalMs = timeoutsOf(draft).heartbeatIntervalMs;
  const isTopicMissing = member.topics.length < member.subscribedTopicNames.length;
  return isTopicMissing ? Math.min(intervalMs, missingTopicHeartbeatMs) : intervalMs;
}
