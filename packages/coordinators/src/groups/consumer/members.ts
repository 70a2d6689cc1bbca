import { type Failure, failure, quoted } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import { type Assignment, isSubset } from "../assignment.ts";
import type { ConsumerHeartbeat } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { fencedInstance, groupIsFull, unknownMember } from "../errors.ts";
import {
  staticLeaveEpoch,
  type ClassicMemberMetadata,
  type ConsumerGroup,
  type ConsumerMember,
  emptyConsumerGroup,
  initialAssignment,
} from "./group.ts";
import { endSession } from "./sessions.ts";
import { deleteMember, writeMember, writeAssignment, writeTarget } from "./write.ts";

/**
 * Admits a member that joins or rejoins. The member has declared that it owns no partitions, so its
 * previous assignment is released. A returning static member takes over its old assignment instead.
 */
export function admit(draft: Draft, command: ConsumerHeartbeat): Failure | null {
  const group = draft.consumerGroup ?? emptyConsumerGroup;
  const { memberId, instanceId } = command;
  const { consumerGroupSizeMax } = draft.context.settings;
  const replacedId = instanceId === null ? undefined : group.instances.get(instanceId);
  if (replacedId !== undefined && replacedId !== memberId) {
    return replaceStaticMember(draft, group, { replacedId, memberId, isClassic: false });
  }
  if (group.members.has(memberId)) {
    writeAssignment(draft, memberId, initialAssignment);
    return null;
  }
  return group.members.size < consumerGroupSizeMax
    ? null
    : groupIsFull(draft.groupId, group.members.size);
}

interface Replacement {
  readonly replacedId: string;
  readonly memberId: string;
  /** Whether the new member uses the classic protocol. */
  readonly isClassic: boolean;
}

/** Moves a static member's state and assignment to its new member id. */
export function replaceStaticMember(
  draft: Draft,
  { members, assignments, targets }: ConsumerGroup,
  { replacedId, memberId, isClassic }: Replacement,
): Failure | null {
  const member = members.get(replacedId) as ConsumerMember;
  const current = assignments.get(replacedId) ?? initialAssignment;
  // The classic protocol has no temporary leave, so if either member uses it, the new member always
  // replaces the old one (I42).
  if (current.epoch !== staticLeaveEpoch && member.classicMemberMetadata === null && !isClassic) {
    return failure(
      "UNRELEASED_INSTANCE_ID",
      `Instance ${quoted(member.instanceId ?? "")} of group ${quoted(draft.groupId)} is still ` +
        "active. Stop it first, or wait until its session expires.",
    );
  }
  const target = targets.get(replacedId);
  deleteMember(draft, replacedId);
  endSession(draft, replacedId);
  writeMember(draft, memberId, { ...member, memberId });
  if (target !== undefined) writeTarget(draft, memberId, target);
  writeAssignment(draft, memberId, { ...initialAssignment, assigned: current.assigned });
  return null;
}

/**
 * Validates a member's identity and epoch. After FENCED_MEMBER_EPOCH the member must give up all
 * its partitions and rejoin.
 */
export function checkMemberEpoch(
  draft: Draft,
  { memberId, instanceId, memberEpoch }: ConsumerHeartbeat,
  owned: Assignment | null,
): Failure | null {
  const { groupId, consumerGroup: group } = draft;
  const holder = instanceId === null ? memberId : group?.instances.get(instanceId);
  if (group === undefined || holder === undefined) return unknownMember(groupId, memberId);
  if (holder !== memberId) return fencedInstance(groupId, instanceId as string);
  const current = group.assignments.get(memberId);
  if (current === undefined) return unknownMember(groupId, memberId);
  if (memberEpoch === current.epoch) return null;
  // The previous epoch is accepted if the response with the new epoch may have been lost.
  const isBehind = memberEpoch === current.previousEpoch && owned !== null;
  // A static member that has left temporarily must rejoin instead.
  if (isBehind && current.epoch !== staticLeaveEpoch && isSubset(owned, current.assigned)) {
    return null;
  }
  return failure(
    "FENCED_MEMBER_EPOCH",
    `Member ${quoted(memberId)} of group ${quoted(groupId)} is in epoch ${current.epoch}, not ` +
      `${memberEpoch}. Give up all partitions and rejoin the group.`,
  );
}

/** The metadata that a member of either protocol sends. A null field is unchanged. */
export type Subscription = Pick<
  ConsumerHeartbeat,
  | "memberId"
  | "instanceId"
  | "rackId"
  | "clientId"
  | "clientHost"
  | "rebalanceTimeoutMs"
  | "subscribedTopicNames"
  | "subscribedTopicRegex"
  | "serverAssignor"
>;

/**
 * Writes the member's metadata if it changed. Returns whether a new target assignment is needed.
 */
export function subscribe(
  draft: Draft,
  command: Subscription,
  classicMemberMetadata: ClassicMemberMetadata | null = null,
): boolean {
  const { memberId, clientId, clientHost } = command;
  const before = draft.consumerGroup?.members.get(memberId) ?? blankMember;
  const pattern = command.subscribedTopicRegex ?? before.subscribedTopicRegex;
  const member: ConsumerMember = {
    memberId,
    instanceId: command.instanceId ?? before.instanceId,
    rackId: command.rackId ?? before.rackId,
    clientId,
    clientHost,
    subscribedTopicNames: latest(before.subscribedTopicNames, command.subscribedTopicNames),
    subscribedTopicRegex: pattern === "" ? null : pattern,
    rebalanceTimeoutMs: command.rebalanceTimeoutMs ?? before.rebalanceTimeoutMs,
    serverAssignor: command.serverAssignor ?? before.serverAssignor,
    classicMemberMetadata,
  };
  const changed = fieldsOf(member).filter((field) => member[field] !== before[field]);
  if (changed.length > 0) writeMember(draft, memberId, member);
  const needsAssignment = changed.some((field) => !informationalFields.has(field));
  if (needsAssignment) {
    draft.reportMember(memberId, before === blankMember ? "joined" : "resubscribed");
  }
  return needsAssignment;
}

const blankMember: ConsumerMember = {
  memberId: "",
  instanceId: null,
  rackId: null,
  clientId: "",
  clientHost: "",
  subscribedTopicNames: [],
  subscribedTopicRegex: null,
  rebalanceTimeoutMs: -1,
  serverAssignor: null,
  classicMemberMetadata: null,
};

/** The fields that do not influence the target assignment. */
const informationalFields: ReadonlySet<string> = new Set([
  "clientId",
  "clientHost",
  "rebalanceTimeoutMs",
  "classicMemberMetadata",
]);

function fieldsOf(member: ConsumerMember): readonly (keyof ConsumerMember)[] {
  return Object.keys(member) as (keyof ConsumerMember)[];
}

/** Returns `before` itself if the names are unchanged, because full requests repeat them. */
function latest(before: readonly string[], requested: readonly string[] | null): readonly string[] {
  if (requested === null) return before;
  const names = [...new Set(requested)].sort(compareText);
  const isSame = names.length === before.length && names.every((name, i) => name === before[i]);
  return isSame ? before : names;
}
