import { type Failure, failure, quoted } from "@sordini/base";
import type { Identity } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { fencedInstance, unknownMember } from "../errors.ts";
import { isWaiting, withDeadline } from "../live-group.ts";

/**
 * Checks that `identity` is a current member. After UNKNOWN_MEMBER_ID the client must rejoin. After
 * FENCED_INSTANCE_ID it must stop, because another process has taken over its instance id (I42).
 */
export function checkMember({ groupId, membership }: Draft, identity: Identity): Failure | null {
  const { memberId, instanceId } = identity;
  const member = membership.members.get(memberId);
  if (member !== undefined && (instanceId === null || member.instanceId === instanceId)) {
    return null;
  }
  const holder = instanceId === null ? undefined : membership.instances.get(instanceId);
  return holder === undefined
    ? unknownMember(groupId, memberId)
    : fencedInstance(groupId, instanceId as string);
}

/** Returns ILLEGAL_GENERATION unless `generation` is the group's current one. */
export function checkGeneration({ groupId, group }: Draft, generation: number): Failure | null {
  const current = group?.generation ?? 0;
  if (generation === current) return null;
  return failure(
    "ILLEGAL_GENERATION",
    `Group ${quoted(groupId)} is in generation ${current}, not ${generation}. Rejoin the group.`,
  );
}

/** Renews the member's session. The session of a member that waits for a response is suspended. */
export function renewSession(draft: Draft, memberId: string): void {
  const member = draft.member(memberId);
  if (member === undefined || isWaiting(draft.membership, memberId)) return;
  draft.setLive(withDeadline(draft.membership, member, draft.now + member.sessionTimeoutMs));
}
