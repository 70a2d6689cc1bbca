import { assert } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import type { JoinGroupReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { ClassicGroup, ClassicMember } from "../image.ts";
import type { Roster, RosterMember } from "../roster.ts";

/** What changes from one generation to the next, or when a part of one is written anew. */
export interface GenerationChange {
  readonly protocolType: string;
  readonly generation: number;
  readonly protocol: string | null;
  readonly leader: string | null;
  readonly isSettled: boolean;
  readonly members: readonly ClassicMember[];
}

/** Writes down how the group stands. */
export function writeGeneration(draft: Draft, change: GenerationChange): void {
  const { protocolType, generation, protocol, leader, isSettled } = change;
  const before = draft.group?.generation ?? 0;
  assert(generation >= before, `generation ${generation} after ${before} (I40)`);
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

export const nothingAssigned: Uint8Array = new Uint8Array(0);

/** How a member is written down under `protocol`, which it must know. */
export function memberOf(
  member: RosterMember,
  protocol: string,
  assignment = nothingAssigned,
): ClassicMember {
  const { protocols, deadline: _, ...identity } = member;
  const chosen = protocols.find(({ name }) => name === protocol);
  assert(chosen !== undefined, `${member.memberId} does not know protocol ${protocol}`);
  return { ...identity, subscription: chosen.metadata, assignment };
}

/**
 * The protocol of the next generation: each member votes for the one that it likes best among those
 * that all know. Of two with as many votes it is the first by name, so that every coordinator
 * chooses the same.
 */
export function electedProtocol({ members, supporters }: Roster): string {
  const votes = new Map<string, number>();
  for (const { protocols } of members.values()) {
    const vote = protocols.find(({ name }) => supporters.get(name) === members.size);
    if (vote !== undefined) votes.set(vote.name, (votes.get(vote.name) ?? 0) + 1);
  }
  const [elected] = [...votes].sort(([a, x], [b, y]) => y - x || compareText(a, b));
  assert(elected !== undefined, "no protocol is known to all members");
  return elected[0];
}

/** What a member is told of the present generation. */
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
