import { type Failure, failure } from "@sordini/base";
import type {
  CommitOffsets,
  ConsumerHeartbeat,
  GroupCommand,
  JoinGroup,
  SyncGroup,
} from "./commands.ts";
import type { PlanContext } from "./draft.ts";
import { entryBytes } from "./footprint.ts";
import { newMembersFractionMax } from "./limits.ts";
import { type CoordinatorState, isMember, membershipOf } from "./state.ts";
import type { ShareHeartbeat } from "./share/commands.ts";

// Members can send arbitrary metadata, which the coordinator keeps for as long as their sessions
// last. Kafka limits only the size of each group. Sordini also limits the bytes of all groups on a
// broker. The pending offsets of open transactions count towards the same limit.

/** Returns the estimated memory of a group's members and pending offsets, in constant time. */
export function memberBytesOf(state: CoordinatorState, groupId: string): number {
  const { memberBytes: liveBytes, pendingIds } = membershipOf(state, groupId);
  const storedBytes = state.image.groups.get(groupId)?.memberBytes ?? 0;
  const live = state.liveGroups.get(groupId);
  const preferenceBytes = live?.type === "consumer" ? live.preferenceBytes : 0;
  const bytes = liveBytes + storedBytes + preferenceBytes + pendingIds.size * entryBytes;
  const pendingBytes = state.image.pending.bytes.get(groupId) ?? 0;
  return pendingBytes + (bytes === 0 ? 0 : bytes + 2 * groupId.length);
}

/**
 * Rejects a command that would exceed the memory limit with COORDINATOR_NOT_AVAILABLE, which
 * clients retry. Leave and wake commands are never rejected. They can still add memory, because
 * completing a generation stores a second copy of each member.
 */
export function checkMemberMemory(
  command: GroupCommand,
  { before, after }: { readonly before: CoordinatorState; readonly after: CoordinatorState },
  { memberPortion: { used, limit } }: PlanContext,
): Failure | null {
  if (!isLimited(command)) return null;
  const addedBytes = memberBytesOf(after, command.groupId) - memberBytesOf(before, command.groupId);
  if (addedBytes <= 0) return null;
  const fraction =
    command.kind !== "commitOffsets" && isMember(before, command) ? 1 : newMembersFractionMax;
  const bytesMax = Math.floor(limit * fraction);
  if (used + addedBytes <= bytesMax) return null;
  return failure(
    "COORDINATOR_NOT_AVAILABLE",
    `Group members use ${used} of ${bytesMax} bytes in this principal's portion, and this ` +
      `request needs ${addedBytes} more. Retry later, or raise sordini.group.members.max.bytes.`,
  );
}

function isLimited(
  command: GroupCommand,
): command is JoinGroup | SyncGroup | ConsumerHeartbeat | ShareHeartbeat | CommitOffsets {
  if (command.kind === "commitOffsets") return command.transaction !== undefined;
  if (command.kind === "consumerHeartbeat" || command.kind === "shareHeartbeat") {
    return command.memberEpoch >= 0;
  }
  return command.kind === "joinGroup" || command.kind === "syncGroup";
}
