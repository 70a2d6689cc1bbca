import type { Failure } from "@sordini/base";
import type { Identity, LeaveGroup, LeaveGroupReply } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { unknownMember } from "../errors.ts";
import { checkMember } from "./membership.ts";
import { beginRebalance, completeIfAllJoined, removeMember } from "./rebalance.ts";

/** Handles LeaveGroup, sent by a member or by an administrator who names instance ids. */
export function planLeaveGroup(draft: Draft, { members }: LeaveGroup): LeaveGroupReply {
  const before = draft.live;
  const sizeBefore = draft.membership.members.size;
  const left = members.map((identity) => ({ ...identity, failure: leave(draft, identity) }));
  if (draft.membership.members.size < sizeBefore) beginRebalance(draft);
  if (draft.live !== before) completeIfAllJoined(draft);
  return { kind: "leaveGroup", members: left };
}

function leave(draft: Draft, { memberId, instanceId }: Identity): Failure | null {
  const { membership } = draft;
  if (membership.pendingIds.has(memberId)) {
    draft.setLive({ ...membership, pendingIds: membership.pendingIds.delete(memberId) });
    return null;
  }
  const named =
    memberId === "" && instanceId !== null ? membership.instances.get(instanceId) : memberId;
  if (named === undefined) return unknownMember(draft.groupId, instanceId ?? "");
  const refused = checkMember(draft, { memberId: named, instanceId });
  if (refused === null) removeMember(draft, named, "left");
  return refused;
}
