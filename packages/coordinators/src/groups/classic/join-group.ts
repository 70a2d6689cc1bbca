import { type Failure, failure, quoted, randomUuid } from "@sordini/base";
import type { JoinGroup, JoinGroupReply, MemberIdRequired, Protocol } from "../commands.ts";
import { subscribedTopics } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import {
  memberIdPrefixLengthMax,
  newMemberWaitMsMax,
  pendingIdsMax,
  protocolsMax,
} from "../limits.ts";
import { checkNames, groupIsFull, unknownMember } from "../errors.ts";
import { copyProtocols, type LiveMember, withMember } from "../live-group.ts";
import { generationFor } from "./generation.ts";
import { checkMember, renewSession } from "./membership.ts";
import { awaitGeneration, beginRebalance } from "./rebalance.ts";
import { replaceStaticMember } from "./static-members.ts";

/** Null means that the response is deferred until the rebalance completes. */
type JoinResult = JoinGroupReply | MemberIdRequired | Failure | null;

/**
 * Handles JoinGroup. A new or changed member starts a rebalance and gets its response with the next
 * generation. An unchanged member gets the current generation immediately.
 */
export function planJoinGroup(draft: Draft, command: JoinGroup): JoinResult {
  const refused = checkJoinRequest(draft, command) ?? checkCompatible(draft, command);
  if (refused !== null) return refused;
  const { memberId, instanceId, supportsMemberIdRequired } = command;
  const { membership } = draft;
  if (membership.pendingIds.has(memberId) && instanceId === null) {
    return addMember(draft, command, memberId);
  }
  if (memberId !== "") return rejoin(draft, command);
  const newId = newMemberId(draft, command);
  const replacedId = instanceId === null ? undefined : membership.instances.get(instanceId);
  if (replacedId !== undefined) {
    const member = memberFrom(command, newId, draft.now + command.sessionTimeoutMs);
    return replaceStaticMember(draft, { command, replacedId, member });
  }
  if (instanceId === null && supportsMemberIdRequired) return issuePendingId(draft, command, newId);
  return addMember(draft, command, newId);
}

/** Generates a member id. As in Kafka, it starts with the instance id or the client id. */
export function newMemberId({ context }: Draft, { instanceId, clientId }: JoinGroup): string {
  const prefix = Array.from(instanceId ?? clientId).slice(0, memberIdPrefixLengthMax);
  return `${prefix.join("")}-${randomUuid(context.rng)}`;
}

/** Validates the parts of a JoinGroup request that do not depend on the state of the group. */
export function checkJoinRequest({ context }: Draft, command: JoinGroup): Failure | null {
  const { groupId, memberId, instanceId, clientId, clientHost, sessionTimeoutMs } = command;
  const protocols = command.protocols.map(({ name }) => name);
  const names = [memberId, instanceId ?? "", clientId, clientHost, command.protocolType];
  const invalidName = checkNames(groupId, [...names, ...protocols]);
  if (invalidName !== null) return invalidName;
  if (protocols.length > protocolsMax) {
    const message = `The member lists ${protocols.length} protocols; the limit is ${protocolsMax}`;
    return failure("INVALID_REQUEST", message);
  }
  const { sessionTimeoutMsMin, sessionTimeoutMsMax } = context.settings;
  if (sessionTimeoutMs < sessionTimeoutMsMin || sessionTimeoutMs > sessionTimeoutMsMax) {
    return failure(
      "INVALID_SESSION_TIMEOUT",
      `The session timeout of ${sessionTimeoutMs} ms is not allowed. Set session.timeout.ms to a ` +
        `value between ${sessionTimeoutMsMin} and ${sessionTimeoutMsMax}.`,
    );
  }
  return null;
}

/** Checks the group's size limit, and that the member shares a protocol with all other members. */
function checkCompatible(draft: Draft, command: JoinGroup): Failure | null {
  const { groupId, membership, context } = draft;
  const { members, protocolCounts, round } = membership;
  const { memberId, protocolType, protocols } = command;
  const { groupSizeMax } = context.settings;
  // During a rebalance only the members that have rejoined count. This shrinks a group that exceeds
  // a lowered limit.
  const isCounted = round?.kind === "join" ? round.waiting.has(memberId) : members.has(memberId);
  const size = round?.kind === "join" ? round.waiting.size : members.size;
  if (!isCounted && size >= groupSizeMax) return groupIsFull(groupId, size);
  if (protocolType === "" || protocols.length === 0) {
    const message = "The request must include a protocol type and at least one protocol";
    return failure("INCONSISTENT_GROUP_PROTOCOL", message);
  }
  if (members.size === 0) return null;
  if (protocolType !== membership.protocolType) {
    return failure(
      "INCONSISTENT_GROUP_PROTOCOL",
      `Group ${quoted(groupId)} has protocol type ${quoted(membership.protocolType)}, not ` +
        `${quoted(protocolType)}. Give each application its own group.id.`,
    );
  }
  if (protocols.some(({ name }) => protocolCounts.get(name) === members.size)) return null;
  const common = protocolCounts.keys().filter((name) => protocolCounts.get(name) === members.size);
  return failure(
    "INCONSISTENT_GROUP_PROTOCOL",
    `The member supports none of the protocols of group ${quoted(groupId)} ` +
      `(${common.sort().join(", ")}). Add one to partition.assignment.strategy.`,
  );
}

/**
 * Issues a member id with which the client must rejoin, so that a lost response does not leave an
 * orphaned member in the group (KIP-394).
 */
function issuePendingId(draft: Draft, command: JoinGroup, memberId: string): JoinResult {
  const { membership } = draft;
  if (membership.pendingIds.size >= pendingIdsMax) return groupIsFull(draft.groupId, pendingIdsMax);
  const until = draft.now + command.sessionTimeoutMs;
  draft.setLive({
    ...membership,
    pendingIds: membership.pendingIds.set(memberId, until),
    wakeAt: Math.min(membership.wakeAt, until),
  });
  const message = `Rejoin the group with member id ${memberId}`;
  return { ...failure("MEMBER_ID_REQUIRED", message), memberId };
}

function addMember(draft: Draft, command: JoinGroup, memberId: string): null {
  const { membership } = draft;
  const protocolType =
    membership.members.size === 0 ? command.protocolType : membership.protocolType;
  const member = memberFrom(command, memberId, draft.now + newMemberWaitMsMax);
  draft.setLive(withMember({ ...membership, protocolType }, member));
  draft.reportMember(memberId, "joined");
  beginRebalance(draft);
  return awaitGeneration(draft, memberId, command.call);
}

function memberFrom(command: JoinGroup, memberId: string, deadline: number): LiveMember {
  const { instanceId, clientId, clientHost, sessionTimeoutMs } = command;
  const protocols = copyProtocols(command.protocols);
  // JoinGroup v0 has no rebalance timeout and uses the session timeout for both.
  const rebalanceTimeoutMs =
    command.rebalanceTimeoutMs < 0 ? sessionTimeoutMs : command.rebalanceTimeoutMs;
  const timeouts = { sessionTimeoutMs, rebalanceTimeoutMs };
  return { memberId, instanceId, clientId, clientHost, ...timeouts, protocols, deadline };
}

function rejoin(draft: Draft, command: JoinGroup): JoinResult {
  const { memberId, call } = command;
  const refused = checkMember(draft, command);
  if (refused !== null) return refused;
  const { group, membership } = draft;
  const known = membership.members.get(memberId);
  if (known === undefined) return unknownMember(draft.groupId, memberId);
  const { instanceId } = known;
  const member = { ...memberFrom(command, memberId, Number.POSITIVE_INFINITY), instanceId };
  const isInGeneration = membership.round?.kind !== "join" && group !== undefined;
  // The leader rejoins to force a rebalance, for example when a topic has gained partitions.
  const isLeaderRejoin = group?.leader === memberId && group.settledAt !== -1;
  if (isInGeneration && !isLeaderRejoin && isUnchanged(known.protocols, command.protocols)) {
    draft.setLive(withMember(membership, { ...member, deadline: known.deadline }));
    renewSession(draft, memberId);
    return generationFor(group, memberId);
  }
  draft.setLive(withMember(membership, member));
  // During the join phase every member rejoins, which is an effect of the rebalance.
  if (membership.round?.kind !== "join") {
    const hasSameTopics = topicsOf(known) === topicsOf(member);
    draft.reportMember(memberId, hasSameTopics ? "rejoined" : "resubscribed");
  }
  beginRebalance(draft);
  return awaitGeneration(draft, memberId, call);
}

function topicsOf({ protocols: [preferred] }: LiveMember): string | undefined {
  return preferred && subscribedTopics(preferred.metadata)?.join();
}

/** Returns whether the request repeats every known protocol, as a retry does. */
function isUnchanged(known: readonly Protocol[], requested: readonly Protocol[]): boolean {
  return known.every(({ name, metadata }) => {
    // If several protocols have the same name, the first one counts, as in `memberOf`.
    const repeated = requested.find((protocol) => protocol.name === name);
    return repeated !== undefined && hasSameBytes(repeated.metadata, metadata);
  });
}

function hasSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
