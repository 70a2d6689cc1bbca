import type { Failure } from "@sordini/base";
import { noPartitions } from "../assignment.ts";
import type { ConsumerHeartbeat, ConsumerHeartbeatReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { scheduleExpiryCheck } from "../expiry-check.ts";
import { fencedInstance, unknownMember } from "../errors.ts";
import type { MemberCause } from "../rebalance-events.ts";
import { beginEpoch } from "./epoch.ts";
import { staticLeaveEpoch, initialAssignment } from "./group.ts";
import { endSession } from "./sessions.ts";
import { deleteMember, writeAssignment } from "./write.ts";
import { heartbeatIntervalMsOf } from "./timeouts.ts";

/**
 * Removes a member. A static member that leaves temporarily keeps its assignment until its session
 * expires.
 */
export function leaveConsumerGroup(
  draft: Draft,
  { memberId, memberEpoch, instanceId, isDisconnected = false }: ConsumerHeartbeat,
): ConsumerHeartbeatReply | Failure {
  const { groupId, consumerGroup: group } = draft;
  const holder = instanceId === null ? memberId : group?.instances.get(instanceId);
  if (holder === undefined || group?.members.has(holder) !== true) {
    return unknownMember(groupId, memberId);
  }
  if (holder !== memberId) return fencedInstance(groupId, instanceId as string);
  if (memberEpoch === staticLeaveEpoch) {
    const current = group.assignments.get(memberId) ?? initialAssignment;
    writeAssignment(draft, memberId, {
      ...current,
      epoch: staticLeaveEpoch,
      revoking: noPartitions,
    });
  } else removeMembers(draft, [memberId], () => (isDisconnected ? "disconnected" : "left"));
  const heartbeatIntervalMs = heartbeatIntervalMsOf(draft);
  return {
    kind: "consumerHeartbeat",
    memberId,
    memberEpoch,
    heartbeatIntervalMs,
    assignment: null,
  };
}

/** Removes the members and reassigns their partitions. */
export function removeMembers(
  draft: Draft,
  memberIds: readonly string[],
  causeOf: (memberId: string) => MemberCause,
): void {
  if (memberIds.length === 0) return;
  for (const memberId of memberIds) {
    draft.reportMember(memberId, causeOf(memberId));
    deleteMember(draft, memberId);
    endSession(draft, memberId);
  }
  beginEpoch(draft);
  if (!draft.hasMembers) scheduleExpiryCheck(draft);
}
