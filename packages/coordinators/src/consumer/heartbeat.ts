import { type Failure, randomUuid } from "@sordini/base";
import { assignmentOf, isSame, noPartitions, topicPartitionsOf } from "../assignment.ts";
import type { ConsumerHeartbeat, ConsumerHeartbeatReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { forgetClassicGroup } from "../forget-group.ts";
import { checkHeartbeat } from "./checks.ts";
import { beginEpoch } from "./epoch.ts";
import { leaveConsumerGroup } from "./leave.ts";
import { admit, checkMemberEpoch, subscribe } from "./members.ts";
import { reconcile } from "./reconcile.ts";
import { renewSession } from "./sessions.ts";
import { heartbeatIntervalMsOf } from "./timeouts.ts";

/** Clients of the first version leave it to the coordinator to make them an id. */
export function withMemberId(draft: Draft, command: ConsumerHeartbeat): ConsumerHeartbeat {
  const isNameless = command.memberId === "" && command.memberEpoch === 0;
  return isNameless ? { ...command, memberId: randomUuid(draft.context.rng) } : command;
}

/**
 * A member says that it is alive, what it wants to read, and what it has; it is told what it is to
 * have. Where nothing changes nothing is written, and it costs the same however large the group is.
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
  const unfit = isJoining ? admit(draft, command) : checkMemberEpoch(draft, command, owned);
  if (unfit !== null) return unfit;
  const before = assignedTo(draft, memberId);
  // A static member that takes its own place says nothing new, but nobody has shared out yet.
  if (subscribe(draft, command) || isUpgrade) beginEpoch(draft);
  // One without members has made way.
  forgetClassicGroup(draft);
  reconcile(draft, memberId, owned);
  renewSession(draft, memberId);
  const assigned = assignedTo(draft, memberId);
  // A client that is unsure says all that there is to say, and wants to hear all.
  const { rebalanceTimeoutMs, subscribedTopicNames } = command;
  const isUnsure = rebalanceTimeoutMs !== null && subscribedTopicNames !== null && owned !== null;
  // librdkafka does not ask again for an answer that timed out. If that one revoked partitions, the
  // group would wait for them until the rebalance timeout, five minutes by default.
  const isRevoking = draft.consumerGroup?.parts.get(memberId)?.state === "unrevoked";
  const mayHaveMissed = isRevoking && owned === null;
  const isTold = isJoining || isUnsure || mayHaveMissed || !isSame(assigned, before);
  return {
    kind: "consumerHeartbeat",
    memberId,
    memberEpoch: draft.consumerGroup?.parts.get(memberId)?.epoch ?? 0,
    heartbeatIntervalMs: heartbeatIntervalMsOf(draft),
    assignment: isTold ? topicPartitionsOf(assigned) : null,
  };
}

function assignedTo({ consumerGroup }: Draft, memberId: string) {
  return consumerGroup?.parts.get(memberId)?.assigned ?? noPartitions;
}
