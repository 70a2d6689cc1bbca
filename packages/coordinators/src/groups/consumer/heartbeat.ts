import { type Failure, randomUuid } from "@sordini/base";
import { assignmentOf, isSame, noPartitions, topicPartitionsOf } from "../assignment.ts";
import type { ConsumerHeartbeat, ConsumerHeartbeatReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { deleteClassicGroup } from "../tombstones.ts";
import { checkHeartbeat } from "./checks.ts";
import { beginEpoch } from "./epoch.ts";
import { leaveConsumerGroup } from "./leave.ts";
import { admit, checkMemberEpoch, subscribe } from "./members.ts";
import { setPreference } from "./preferences.ts";
import { reconcile } from "./reconcile.ts";
import { renewSession } from "./sessions.ts";
import { heartbeatIntervalMsOf } from "./timeouts.ts";

/** Generates the id of a joining member that has none, as ConsumerGroupHeartbeat v0 requires. */
export function withMemberId(draft: Draft, command: ConsumerHeartbeat): ConsumerHeartbeat {
  const needsId = command.memberId === "" && command.memberEpoch === 0;
  return needsId ? { ...command, memberId: randomUuid(draft.context.rng) } : command;
}

/**
 * Handles ConsumerGroupHeartbeat: updates the member's subscription, reconciles its assignment and
 * renews its session. A heartbeat that changes nothing writes no records and takes constant time.
 */
export function planConsumerHeartbeat(
  draft: Draft,
  command: ConsumerHeartbeat,
  { isUpgrade } = { isUpgrade: false },
): ConsumerHeartbeatReply | Failure {
  const refused = checkHeartbeat(draft, command);
  if (refused !== null) return refused;
  const { memberId, memberEpoch } = command;
  if (memberEpoch < 0) return leaveConsumerGroup(draft, command);
  const owned = command.owned === null ? null : assignmentOf(command.owned);
  const isJoining = memberEpoch === 0;
  const rejected = isJoining ? admit(draft, command) : checkMemberEpoch(draft, command, owned);
  if (rejected !== null) return rejected;
  const before = assignedTo(draft, memberId);
  // An empty classic group with the same id is replaced.
  deleteClassicGroup(draft);
  if (command.preferred !== undefined) setPreference(draft, memberId, command.preferred);
  // An upgrade needs a target assignment even if a returning static member changes nothing.
  if (subscribe(draft, command) || isUpgrade) beginEpoch(draft);
  reconcile(draft, memberId, owned);
  renewSession(draft, memberId);
  const assigned = assignedTo(draft, memberId);
  // A client that may have lost a response sends all fields, and expects its full assignment.
  const { rebalanceTimeoutMs, subscribedTopicNames } = command;
  const isFullRequest =
    rebalanceTimeoutMs !== null && subscribedTopicNames !== null && owned !== null;
  // librdkafka does not send a full request after a timeout, so a pending revocation is sent again.
  // Otherwise, after a lost response, the group would wait for those partitions until the rebalance
  // timeout, which is five minutes by default.
  const isRevoking = draft.consumerGroup?.assignments.get(memberId)?.state === "unrevoked";
  const mayHaveMissed = isRevoking && owned === null;
  const sendsAssignment = isJoining || isFullRequest || mayHaveMissed || !isSame(assigned, before);
  return {
    kind: "consumerHeartbeat",
    memberId,
    memberEpoch: draft.consumerGroup?.assignments.get(memberId)?.epoch ?? 0,
    heartbeatIntervalMs: heartbeatIntervalMsOf(draft),
    assignment: sendsAssignment ? topicPartitionsOf(assigned) : null,
  };
}

function assignedTo({ consumerGroup }: Draft, memberId: string) {
  return consumerGroup?.assignments.get(memberId)?.assigned ?? noPartitions;
}
