import { type Failure, failure, quoted } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { SyncGroup, SyncGroupReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { ClassicGroup } from "../image.ts";
import { rebalancing } from "../errors.ts";
import { type SyncRound, withDeadline, withRound } from "../live-group.ts";
import { emptyAssignment, writeGeneration } from "./generation.ts";
import { checkGeneration, checkMember, renewSession } from "./membership.ts";
import { syncRound } from "./rebalance.ts";

/**
 * Handles SyncGroup, in which a member fetches its assignment and the leader supplies the
 * assignments of all members. Returns null if the response is deferred until the leader's
 * assignment has been written.
 */
export function planSyncGroup(draft: Draft, command: SyncGroup): SyncGroupReply | Failure | null {
  const { memberId } = command;
  const refused =
    checkMember(draft, command) ??
    checkGeneration(draft, command.generation) ??
    checkProtocol(draft, command);
  if (refused !== null) return refused;
  const { group, membership } = draft;
  if (group === undefined || membership.round?.kind === "join") return rebalancing(draft.groupId);
  const isAssigned = group.settledAt !== -1;
  const round = without(membership.round ?? syncRound(draft, PersistentMap.empty()), memberId);
  if (isAssigned) {
    updateRound(draft, round);
    renewSession(draft, memberId);
    return syncReplyFor(group, memberId);
  }
  // If the client has retried, it has abandoned its earlier request.
  draft.respond(round.waiting.get(memberId), rebalancing(draft.groupId));
  const waiting = round.waiting.set(memberId, command.call);
  draft.setLive(withRound(membership, { ...round, waiting }));
  const member = draft.member(memberId) as NonNullable<ReturnType<typeof draft.member>>;
  draft.setLive(withDeadline(draft.membership, member, Number.POSITIVE_INFINITY));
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

function inconsistent(groupId: string, current: string | null, requested: string | null): Failure {
  return failure(
    "INCONSISTENT_GROUP_PROTOCOL",
    `Group ${quoted(groupId)} uses ${current}, not ${quoted(requested ?? "")}. Rejoin the group.`,
  );
}

function without(round: SyncRound, memberId: string): SyncRound {
  return { ...round, missing: round.missing.delete(memberId) };
}

/** Stores the sync phase, or ends it if every member has sent SyncGroup. */
function updateRound(draft: Draft, round: SyncRound): void {
  draft.setLive(withRound(draft.membership, round.missing.size > 0 ? round : null));
}

/** Writes the leader's assignment. A member that the leader omitted gets an empty assignment. */
function assign(draft: Draft, { assignments }: SyncGroup, round: SyncRound): void {
  const group = draft.group as ClassicGroup;
  const byMember = new Map(assignments.map(({ memberId, assignment }) => [memberId, assignment]));
  const members = [...group.members.values()].map((member) => ({
    ...member,
    assignment: new Uint8Array(byMember.get(member.memberId) ?? emptyAssignment),
  }));
  writeGeneration(draft, { ...group, isSettled: true, members });
  updateRound(draft, { ...round, waiting: PersistentMap.empty() });
  for (const [memberId, call] of [...round.waiting].sort(([, a], [, b]) => a - b)) {
    renewSession(draft, memberId);
    draft.respond(call, syncReplyFor(draft.group as ClassicGroup, memberId));
  }
}

function syncReplyFor({ protocolType, protocol, members }: ClassicGroup, memberId: string) {
  const assignment = members.get(memberId)?.assignment ?? emptyAssignment;
  return { kind: "syncGroup", protocolType, protocol: protocol ?? "", assignment } as const;
}
