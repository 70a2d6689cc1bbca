import type { Failure } from "@sordini/base";
import { noPartitions } from "../assignment.ts";
import type { ConsumerHeartbeat, ConsumerHeartbeatReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { scheduleExpiryCheck } from "../expiry-check.ts";
import { fencedInstance, unknownMember } from "../refusals.ts";
import { beginEpoch } from "./epoch.ts";
import { awayEpoch, newPart } from "./group.ts";
import { endSession } from "./sessions.ts";
import { erase, writePart } from "./write.ts";
import { heartbeatIntervalMsOf } from "./timeouts.ts";

/** The member goes, or is away for a moment: then nobody gets its part until its session ends. */
export function leaveConsumerGroup(
  draft: Draft,
  { memberId, memberEpoch, instanceId }: ConsumerHeartbeat,
): ConsumerHeartbeatReply | Failure {
  const { groupId, consumerGroup: group } = draft;
  const holder = instanceId === null ? memberId : group?.instances.get(instanceId);
  if (holder === undefined || group?.members.has(holder) !== true) {
    return unknownMember(groupId, memberId);
  }
  if (holder !== memberId) return fencedInstance(groupId, instanceId as string);
  if (memberEpoch === awayEpoch) {
    const part = group.parts.get(memberId) ?? newPart;
    writePart(draft, memberId, { ...part, epoch: awayEpoch, revoking: noPartitions });
  } else removeMembers(draft, [memberId]);
  const heartbeatIntervalMs = heartbeatIntervalMsOf(draft);
  return {
    kind: "consumerHeartbeat",
    memberId,
    memberEpoch,
    heartbeatIntervalMs,
    assignment: null,
  };
}

/** They are out, and what they had is free. */
export function removeMembers(draft: Draft, memberIds: readonly string[]): void {
  if (memberIds.length === 0) return;
  for (const memberId of memberIds) {
    erase(draft, memberId);
    endSession(draft, memberId);
  }
  beginEpoch(draft);
  if (!draft.hasMembers) scheduleExpiryCheck(draft);
}
