import { isFailure } from "@sordini/base";
import type { GroupCommand, GroupReply } from "./commands.ts";
import { unknownMember } from "./refusals.ts";
import { type CoordinatorState, isMember } from "./state.ts";

/**
 * The reply to `command` now that its records have committed. That may have taken longer than a
 * session: a member that `state` has given up meanwhile gets UNKNOWN_MEMBER_ID, and not partitions
 * that are somebody else's by now (I39).
 */
export function unlessOvertaken(
  state: CoordinatorState,
  command: GroupCommand,
  reply: GroupReply,
): GroupReply {
  const { groupId } = command;
  const memberId = assigneeOf(command, reply);
  if (memberId === null || isMember(state, { groupId, memberId })) return reply;
  return unknownMember(groupId, memberId);
}

/** Null: the reply assigns nothing. */
function assigneeOf(command: GroupCommand, reply: GroupReply): string | null {
  if (isFailure(reply)) return null;
  if (command.kind === "syncGroup") return command.memberId;
  return reply.kind === "consumerHeartbeat" && reply.assignment !== null ? reply.memberId : null;
}
