import { assert } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import type { JoinGroupReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { ClassicGroup, ClassicMember } from "../image.ts";
import type { ClassicMembership, LiveMember } from "../live-group.ts";

/** The contents of a classic group's metadata record. */
export interface GenerationChange {
  readonly protocolType: string;
  readonly generation: number;
  readonly protocol: string | null;
  readonly leader: string | null;
  readonly isSettled: boolean;
  readonly members: readonly ClassicMember[];
}

/** Writes the group's metadata record. The generation must not decrease (I40). */
export function writeGeneration(draft: Draft, change: GenerationChange): void {
  const { protocolType, generation, protocol, leader, isSettled } = change;
  const before = draft.group?.generation ?? 0;
  assert(generation >= before, `I40: generation ${generation} must not follow ${before}`);
  const members = change.members.toSorted((a, b) => compareText(a.memberId, b.memberId));
  draft.add({
    kind: "groupMetadata",
    key: { group: draft.groupId },
    value: {
      protocolType,
      generation,
      protocol,
      leader,
      currentStateTimestamp: isSettled ? draft.context.wallMs : -1,
      members: members.map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.instanceId,
        clientId: member.clientId,
        clientHost: member.clientHost,
        rebalanceTimeout: member.rebalanceTimeoutMs,
        sessionTimeout: member.sessionTimeoutMs,
        subscription: member.subscription,
        assignment: member.assignment,
      })),
    },
  });
}

export const emptyAssignment: Uint8Array = new Uint8Array(0);

/** Converts a live member to its stored form. The member must support `protocol`. */
export function memberOf(
  member: LiveMember,
  protocol: string,
  assignment = emptyAssignment,
): ClassicMember {
  const { protocols, deadline: _, ...identity } = member;
  const chosen = protocols.find(({ name }) => name === protocol);
  assert(chosen !== undefined, `member ${member.memberId} does not support protocol ${protocol}`);
  return { ...identity, subscription: chosen.metadata, assignment };
}

/**
 * Selects the protocol of the next generation. Each member votes for its most preferred protocol
 * among those that all members support. Ties are broken by name, so that every coordinator selects
 * the same protocol.
 */
export function selectProtocol({ members, protocolCounts }: ClassicMembership): string {
  const votes = new Map<string, number>();
  for (const { protocols } of members.values()) {
    const vote = protocols.find(({ name }) => protocolCounts.get(name) === members.size);
    if (vote !== undefined) votes.set(vote.name, (votes.get(vote.name) ?? 0) + 1);
  }
  const [elected] = [...votes].sort(([a, x], [b, y]) => y - x || compareText(a, b));
  assert(elected !== undefined, "the members have no protocol in common");
  return elected[0];
}

/** Builds a member's JoinGroup response for the current generation. */
export function generationFor(group: ClassicGroup, memberId: string): JoinGroupReply {
  const { protocolType, generation, protocol, leader, members } = group;
  assert(protocol !== null && leader !== null, `generation ${generation} is empty`);
  return {
    kind: "joinGroup",
    memberId,
    generation,
    protocolType,
    protocol,
    leader,
    members: memberId === leader ? [...members.values()].map(joinedMember) : [],
    skipAssignment: false,
  };
}

function joinedMember({ memberId, instanceId, subscription }: ClassicMember) {
  return { memberId, instanceId, metadata: subscription };
}
