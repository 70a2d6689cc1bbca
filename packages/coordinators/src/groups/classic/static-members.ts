import type { JoinGroup, JoinGroupReply } from "../commands.ts";
import { subscribedTopics } from "../consumer-protocol.ts";
import type { Draft } from "../draft.ts";
import { fencedInstance } from "../errors.ts";
import { type LiveMember, withMember, withoutMember } from "../live-group.ts";
import { selectProtocol, generationFor, memberOf, writeGeneration } from "./generation.ts";
import { awaitGeneration, beginRebalance } from "./rebalance.ts";

export interface Replacement {
  readonly command: JoinGroup;
  /** The member that currently holds the instance id. */
  readonly replacedId: string;
  /** The member that replaces it. */
  readonly member: LiveMember;
}

/**
 * Replaces a static member that has returned with a new member id. The old member id is fenced in
 * every group state (I42, B57). If nothing else has changed, the member gets its assignment back
 * without a rebalance (KIP-345). Returns null if the response is deferred.
 */
export function replaceStaticMember(
  draft: Draft,
  { command, replacedId, member }: Replacement,
): JoinGroupReply | null {
  const { memberId } = member;
  const { round } = draft.membership;
  const fenced = fencedInstance(draft.groupId, member.instanceId as string);
  draft.respond(round?.waiting.get(replacedId), fenced);
  const others = withoutMember(draft.membership, replacedId);
  draft.setLive(withMember(others, member));
  if (round?.kind !== "join" && canSkipRebalance(draft, replacedId, member)) {
    return replaceWithoutRebalance(draft, { command, replacedId, member });
  }
  draft.setLive(withMember(draft.membership, { ...member, deadline: Number.POSITIVE_INFINITY }));
  draft.reportMember(memberId, "restarted");
  beginRebalance(draft);
  return awaitGeneration(draft, memberId, command.call);
}

/**
 * Returns whether the member can be replaced without a rebalance. That is impossible while the
 * leader is computing an assignment, which would name the old member id.
 */
function canSkipRebalance(draft: Draft, replacedId: string, member: LiveMember): boolean {
  const { group, membership } = draft;
  const replaced = group?.members.get(replacedId);
  if (group === undefined || replaced === undefined || group.settledAt === -1) return false;
  if (selectProtocol(membership) !== group.protocol) return false;
  if (group.protocolType !== "consumer") return true;
  const subscription = memberOf(member, group.protocol).subscription;
  const [before, now] = [replaced.subscription, subscription].map(subscribedTopics);
  return before?.join() === now?.join();
}

function replaceWithoutRebalance(
  draft: Draft,
  { command, replacedId, member }: Replacement,
): JoinGroupReply {
  const { memberId } = member;
  const before = draft.group as NonNullable<typeof draft.group>;
  const protocol = before.protocol as string;
  const wasLeader = before.leader === replacedId;
  const members = [...before.members.values()].map((each) =>
    each.memberId === replacedId ? memberOf(member, protocol, each.assignment) : each,
  );
  const leader = wasLeader ? memberId : before.leader;
  writeGeneration(draft, { ...before, leader, isSettled: true, members });
  const reply = generationFor(draft.group as typeof before, memberId);
  if (!wasLeader || command.canSkipAssignment) return { ...reply, skipAssignment: wasLeader };
  // A client without KIP-814 would compute a new assignment if it saw itself as the leader. Naming
  // the old member id as the leader makes it fetch its existing assignment instead.
  return { ...reply, leader: replacedId, members: [] };
}
