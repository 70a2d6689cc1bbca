import { type Failure, failure, quoted, randomUuid } from "@sordini/base";
import type { JoinGroup, JoinGroupReply, MemberIdRequired, Protocol } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { ClassicGroup } from "../image.ts";
import {
  memberIdPrefixLengthMax,
  nameLengthMax,
  newMemberWaitMsMax,
  promisedIdsMax,
  protocolsMax,
} from "../limits.ts";
import { groupIsFull, unknownMember } from "../refusals.ts";
import { copied, type RosterMember, withMember } from "../roster.ts";
import { generationFor } from "./generation.ts";
import { checkMember, renewSession } from "./membership.ts";
import { awaitGeneration, beginRebalance } from "./rebalance.ts";
import { replaceStaticMember } from "./static-members.ts";

/** Null: the member is told of its generation later. */
type JoinAnswer = JoinGroupReply | MemberIdRequired | Failure | null;

/**
 * A member comes, comes again, or has something new to say to the leader. Answered with the next
 * generation, or with the present one where nothing has changed.
 */
export function planJoinGroup(draft: Draft, command: JoinGroup): JoinAnswer {
  const refused = checkJoinRequest(draft, command) ?? checkFits(draft, command);
  if (refused !== null) return refused;
  const { memberId, instanceId, takesMemberId } = command;
  const { roster } = draft;
  if (roster.promised.has(memberId) && instanceId === null) return enter(draft, command, memberId);
  if (memberId !== "") return rejoin(draft, command);
  const newId = newMemberId(draft, command);
  const replacedId = instanceId === null ? undefined : roster.instances.get(instanceId);
  if (replacedId !== undefined) {
    const member = memberFrom(command, newId, draft.now + command.sessionTimeoutMs);
    return replaceStaticMember(draft, { command, replacedId, member });
  }
  if (instanceId === null && takesMemberId) return promiseId(draft, command, newId);
  return enter(draft, command, newId);
}

/** As in Kafka it begins with a name that people know the member by. */
export function newMemberId({ context }: Draft, { instanceId, clientId }: JoinGroup): string {
  const prefix = Array.from(instanceId ?? clientId).slice(0, memberIdPrefixLengthMax);
  return `${prefix.join("")}-${randomUuid(context.rng)}`;
}

export function checkJoinRequest({ context }: Draft, command: JoinGroup): Failure | null {
  const { groupId, memberId, instanceId, clientId, clientHost, sessionTimeoutMs } = command;
  if (groupId === "" || groupId.length > nameLengthMax) {
    const why = groupId === "" ? "is empty" : `is longer than ${nameLengthMax} characters`;
    return failure("INVALID_GROUP_ID", `the group id ${why}: set group.id`);
  }
  if (command.protocols.length > protocolsMax) {
    const message = `${command.protocols.length} protocols: a member may name ${protocolsMax}`;
    return failure("INVALID_REQUEST", message);
  }
  const protocols = [command.protocolType, ...command.protocols.map(({ name }) => name)];
  const names = [memberId, instanceId ?? "", clientId, clientHost, ...protocols];
  const tooLong = names.find((name) => name.length > nameLengthMax);
  if (tooLong !== undefined) {
    const message = `${quoted(tooLong)} is longer than ${nameLengthMax} characters`;
    return failure("INVALID_REQUEST", message);
  }
  const { sessionTimeoutMsMin, sessionTimeoutMsMax } = context.settings;
  if (sessionTimeoutMs < sessionTimeoutMsMin || sessionTimeoutMs > sessionTimeoutMsMax) {
    return failure(
      "INVALID_SESSION_TIMEOUT",
      `a session timeout of ${sessionTimeoutMs} ms: set session.timeout.ms to something from ` +
        `${sessionTimeoutMsMin} to ${sessionTimeoutMsMax}`,
    );
  }
  return null;
}

/** Whether the group has room for the member, and a protocol that it shares with all others. */
function checkFits(draft: Draft, command: JoinGroup): Failure | null {
  const { groupId, roster, context } = draft;
  const { members, supporters, round } = roster;
  const { memberId, protocolType, protocols } = command;
  const { groupSizeMax } = context.settings;
  // While members gather, whoever is late makes room: there may be more than a lowered limit lets.
  const isInside = round?.kind === "join" ? round.waiting.has(memberId) : members.has(memberId);
  const size = round?.kind === "join" ? round.waiting.size : members.size;
  if (!isInside && size >= groupSizeMax) return groupIsFull(groupId, size);
  if (protocolType === "" || protocols.length === 0) {
    return failure("INCONSISTENT_GROUP_PROTOCOL", "a member must name a protocol, and its type");
  }
  if (members.size === 0) return null;
  if (protocolType !== roster.protocolType) {
    return failure(
      "INCONSISTENT_GROUP_PROTOCOL",
      `group ${quoted(groupId)} is one of type ${quoted(roster.protocolType)}, not of ` +
        `${quoted(protocolType)}: give each application a group.id of its own`,
    );
  }
  if (protocols.some(({ name }) => supporters.get(name) === members.size)) return null;
  const common = supporters.keys().filter((name) => supporters.get(name) === members.size);
  return failure(
    "INCONSISTENT_GROUP_PROTOCOL",
    `all members of group ${quoted(groupId)} know ${common.sort().join(", ")}, ` +
      "and this one does not: add it to partition.assignment.strategy",
  );
}

/** So that a client whose answer is lost does not leave a member behind (KIP-394). */
function promiseId(draft: Draft, command: JoinGroup, memberId: string): JoinAnswer {
  const { roster } = draft;
  if (roster.promised.size >= promisedIdsMax) return groupIsFull(draft.groupId, promisedIdsMax);
  const until = draft.now + command.sessionTimeoutMs;
  draft.enroll({
    ...roster,
    promised: roster.promised.set(memberId, until),
    wakeAt: Math.min(roster.wakeAt, until),
  });
  const message = `join again as member ${memberId}`;
  return { ...failure("MEMBER_ID_REQUIRED", message), memberId };
}

function enter(draft: Draft, command: JoinGroup, memberId: string): null {
  const { roster } = draft;
  const protocolType = roster.members.size === 0 ? command.protocolType : roster.protocolType;
  const member = memberFrom(command, memberId, draft.now + newMemberWaitMsMax);
  draft.enroll(withMember({ ...roster, protocolType }, member));
  beginRebalance(draft);
  return awaitGeneration(draft, memberId, command.call);
}

function memberFrom(command: JoinGroup, memberId: string, deadline: number): RosterMember {
  const { instanceId, clientId, clientHost, sessionTimeoutMs } = command;
  const protocols = copied(command.protocols);
  // Version 0 of the protocol has one timeout for both.
  const rebalanceTimeoutMs =
    command.rebalanceTimeoutMs < 0 ? sessionTimeoutMs : command.rebalanceTimeoutMs;
  const timeouts = { sessionTimeoutMs, rebalanceTimeoutMs };
  return { memberId, instanceId, clientId, clientHost, ...timeouts, protocols, deadline };
}

function rejoin(draft: Draft, command: JoinGroup): JoinAnswer {
  const { memberId, call } = command;
  const refused = checkMember(draft, command);
  if (refused !== null) return refused;
  const { group, roster } = draft;
  const known = roster.members.get(memberId);
  if (known === undefined) return unknownMember(draft.groupId, memberId);
  const { instanceId } = known;
  const member = { ...memberFrom(command, memberId, Number.POSITIVE_INFINITY), instanceId };
  const isInGeneration =
    roster.round?.kind !== "join" && group !== undefined && isWrittenDown(group, command);
  // The leader joins again when what it shares out has changed, such as a topic's partitions.
  const leadsAgain = group?.leader === memberId && group.settledAt !== -1;
  if (isInGeneration && !leadsAgain && isSaidAgain(known.protocols, command.protocols)) {
    draft.enroll(withMember(roster, { ...member, deadline: known.deadline }));
    renewSession(draft, memberId);
    return generationFor(group, memberId);
  }
  draft.enroll(withMember(roster, member));
  beginRebalance(draft);
  return awaitGeneration(draft, memberId, call);
}

/** The roster may know more than the leader was told: of a generation that did not commit. */
function isWrittenDown({ members, protocol }: ClassicGroup, command: JoinGroup): boolean {
  const metadata = members.get(command.memberId)?.subscription;
  if (metadata === undefined || protocol === null) return false;
  return isSaidAgain([{ name: protocol, metadata }], command.protocols);
}

/** Its answer was lost: all that is known of it is in its request, too. */
function isSaidAgain(known: readonly Protocol[], said: readonly Protocol[]): boolean {
  return known.every(({ name, metadata }) => {
    // Of several with one name the first counts, as in `memberOf`.
    const again = said.find((protocol) => protocol.name === name);
    return again !== undefined && hasSameBytes(again.metadata, metadata);
  });
}

function hasSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
