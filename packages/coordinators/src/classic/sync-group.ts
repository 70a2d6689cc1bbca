import { type Failure, failure, quoted } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { SyncGroup, SyncGroupReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { ClassicGroup } from "../image.ts";
import { rebalancing } from "../refusals.ts";
import { type SyncRound, withDeadline, withRound } from "../roster.ts";
import { nothingAssigned, writeGeneration } from "./generation.ts";
import { checkGeneration, checkMember, renewSession } from "./membership.ts";
import { syncRound } from "./rebalance.ts";

/**
 * A member asks for its part of the generation; the leader brings the parts of all. Null: it is
 * told once the leader has assigned.
 */
export function planSyncGroup(draft: Draft, command: SyncGroup): SyncGroupReply | Failure | null {
  const { memberId } = command;
  const refused =
    checkMember(draft, command) ??
    checkGeneration(draft, command.generation) ??
    checkProtocol(draft, command);
  if (refused !== null) return refused;
  const { group, roster } = draft;
  if (group === undefined || roster.round?.kind === "join") return rebalancing(draft.groupId);
  const isAssigned = group.settledAt !== -1;
  const round = without(roundOf(draft, group), memberId);
  if (isAssigned) {
    settle(draft, round);
    renewSession(draft, memberId);
    return partOf(group, memberId);
  }
  // Its client has asked twice, and gave up the first question.
  draft.wake(round.waiting.get(memberId), rebalancing(draft.groupId));
  const waiting = round.waiting.set(memberId, command.call);
  draft.enroll(withRound(roster, { ...round, waiting }));
  const member = draft.member(memberId) as NonNullable<ReturnType<typeof draft.member>>;
  draft.enroll(withDeadline(draft.roster, member, Number.POSITIVE_INFINITY));
  if (memberId === group.leader) assign(draft, command, { ...round, waiting });
  return null;
}

function checkProtocol({ groupId, group }: Draft, command: SyncGroup): Failure | null {
  const { protocolType, protocol } = command;
  if (group === undefined) return null;
  if ((protocolType ?? group.protocolType) !== group.protocolType) {
    return inconsistent(groupId, group.protocolType, protocolType);
  }
  if ((protocol ?? group.protocol) !== group.protocol) {
    return inconsistent(groupId, group.protocol, protocol);
  }
  return null;
}

function inconsistent(groupId: string, present: string | null, said: string | null): Failure {
  const message = `group ${quoted(groupId)} uses ${present}, not ${quoted(said ?? "")}: join again`;
  return failure("INCONSISTENT_GROUP_PROTOCOL", message);
}

/** Absent after a failed append: then everybody has to ask again. */
function roundOf(draft: Draft, group: ClassicGroup): SyncRound {
  const { round } = draft.roster;
  if (round?.kind === "sync") return round;
  if (group.settledAt !== -1) return syncRound(draft, PersistentMap.empty());
  return everybodySyncs(draft, group);
}

/** All members of the generation have yet to ask for their parts. */
export function everybodySyncs(
  draft: Pick<Draft, "now" | "roster">,
  { members }: ClassicGroup,
): SyncRound {
  const missing = [...members.keys()].map((id) => [id, true] as const);
  return syncRound(draft, PersistentMap.empty<string, true>().setAll(missing));
}

function without(round: SyncRound, memberId: string): SyncRound {
  return { ...round, missing: round.missing.delete(memberId) };
}

/** The round is over when all have asked. */
function settle(draft: Draft, round: SyncRound): void {
  draft.enroll(withRound(draft.roster, round.missing.size > 0 ? round : null));
}

/** Whom the leader has left out gets nothing. */
function assign(draft: Draft, { assignments }: SyncGroup, round: SyncRound): void {
  const group = draft.group as ClassicGroup;
  const parts = new Map(assignments.map(({ memberId, assignment }) => [memberId, assignment]));
  const members = [...group.members.values()].map((member) => ({
    ...member,
    assignment: new Uint8Array(parts.get(member.memberId) ?? nothingAssigned),
  }));
  writeGeneration(draft, { ...group, isSettled: true, members });
  settle(draft, { ...round, waiting: PersistentMap.empty() });
  for (const [memberId, call] of [...round.waiting].sort(([, a], [, b]) => a - b)) {
    renewSession(draft, memberId);
    draft.wake(call, partOf(draft.group as ClassicGroup, memberId));
  }
}

function partOf({ protocolType, protocol, members }: ClassicGroup, memberId: string) {
  const assignment = members.get(memberId)?.assignment ?? nothingAssigned;
  return { kind: "syncGroup", protocolType, protocol: protocol ?? "", assignment } as const;
}
