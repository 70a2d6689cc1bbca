import { type Failure, failure, quoted } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import { type Assignment, isWithin } from "../assignment.ts";
import type { ConsumerHeartbeat } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { fencedInstance, groupIsFull, unknownMember } from "../refusals.ts";
import {
  awayEpoch,
  type ClassicMemberMetadata,
  type ConsumerGroup,
  type ConsumerMember,
  emptyConsumerGroup,
  newPart,
} from "./group.ts";
import { erase, writeMember, writePart, writeTarget } from "./write.ts";

/**
 * Somebody joins, or joins again since it has lost touch. It has said that it has no partitions:
 * what its part was is free, unless it is a static member, which takes it up again.
 */
export function admit(draft: Draft, command: ConsumerHeartbeat): Failure | null {
  const group = draft.consumerGroup ?? emptyConsumerGroup;
  const { memberId, instanceId } = command;
  const { consumerGroupSizeMax } = draft.context.settings;
  const replacedId = instanceId === null ? undefined : group.instances.get(instanceId);
  if (replacedId !== undefined && replacedId !== memberId) {
    return takePlace(draft, group, { replacedId, memberId, isClassic: false });
  }
  if (group.members.has(memberId)) {
    writePart(draft, memberId, newPart);
    return null;
  }
  return group.members.size < consumerGroupSizeMax
    ? null
    : groupIsFull(draft.groupId, group.members.size);
}

interface Replacement {
  readonly replacedId: string;
  readonly memberId: string;
  /** Whoever is new speaks the classic protocol. */
  readonly isClassic: boolean;
}

/** A static member is back under a new id, with the part that it had. */
export function takePlace(
  draft: Draft,
  { members, parts, targets }: ConsumerGroup,
  { replacedId, memberId, isClassic }: Replacement,
): Failure | null {
  const member = members.get(replacedId) as ConsumerMember;
  const part = parts.get(replacedId) ?? newPart;
  // A classic member cannot say that it will be back: whoever is new has its place (I42).
  if (part.epoch !== awayEpoch && member.classicMemberMetadata === null && !isClassic) {
    return failure(
      "UNRELEASED_INSTANCE_ID",
      `instance ${quoted(member.instanceId ?? "")} of group ${quoted(draft.groupId)} is running: ` +
        "stop it first, or wait until its session has ended",
    );
  }
  const target = targets.get(replacedId);
  erase(draft, replacedId);
  writeMember(draft, memberId, { ...member, memberId });
  if (target !== undefined) writeTarget(draft, memberId, target);
  writePart(draft, memberId, { ...newPart, assigned: part.assigned });
  return null;
}

/**
 * Whether the member is who it says it is, and has followed the group. FENCED_MEMBER_EPOCH: it must
 * let go of all its partitions and join again.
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
  const part = group.parts.get(memberId);
  if (part === undefined) return unknownMember(groupId, memberId);
  if (memberEpoch === part.epoch) return null;
  // The answer that told it of its new epoch was lost: it has nothing yet that is new.
  const isBehind = memberEpoch === part.previousEpoch && owned !== null;
  // One that is away has no epoch to go on from.
  if (isBehind && part.epoch !== awayEpoch && isWithin(owned, part.assigned)) return null;
  return failure(
    "FENCED_MEMBER_EPOCH",
    `member ${quoted(memberId)} of group ${quoted(groupId)} is in epoch ${part.epoch}, not in ` +
      `${memberEpoch}: let go of all partitions, and join again`,
  );
}

/** What a member says of itself, whichever protocol it speaks; null: as before. */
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

/** Writes down what is new about the member. True: the group has to share out anew. */
export function subscribe(
  draft: Draft,
  command: Subscription,
  classicMemberMetadata: ClassicMemberMetadata | null = null,
): boolean {
  const { memberId, clientId, clientHost } = command;
  const before = draft.consumerGroup?.members.get(memberId) ?? unknown;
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
  return changed.some((field) => !isOnlyTold.has(field));
}

const unknown: ConsumerMember = {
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

/** What no part depends on. */
const isOnlyTold: ReadonlySet<string> = new Set([
  "clientId",
  "clientHost",
  "rebalanceTimeoutMs",
  "classicMemberMetadata",
]);

function fieldsOf(member: ConsumerMember): readonly (keyof ConsumerMember)[] {
  return Object.keys(member) as (keyof ConsumerMember)[];
}

/** The same list where the names are the same: clients repeat them when they are unsure. */
function latest(before: readonly string[], said: readonly string[] | null): readonly string[] {
  if (said === null) return before;
  const names = [...new Set(said)].sort(compareText);
  const isSame = names.length === before.length && names.every((name, i) => name === before[i]);
  return isSame ? before : names;
}
