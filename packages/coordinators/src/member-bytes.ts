import { type Failure, failure } from "@sordini/base";
import type { GroupCommand } from "./commands.ts";
import type { PlanContext } from "./draft.ts";
import { entryBytes } from "./footprint.ts";
import { newcomersShareMax } from "./limits.ts";
import { type CoordinatorState, isMember } from "./state.ts";

// Members say what they like, and a coordinator keeps it for as long as their sessions last. Kafka
// bounds the members of one group only; here the bytes of all groups of a broker are bounded.

/** Estimated bytes that are kept for a group's members. Costs the same however many they are. */
export function memberBytesOf({ image, rosters }: CoordinatorState, groupId: string): number {
  const roster = rosters.get(groupId);
  const keepers = [roster, image.groups.get(groupId), image.consumerGroups.get(groupId)];
  const promisedBytes = (roster?.promised.size ?? 0) * entryBytes;
  const bytes = keepers.reduce((sum, each) => sum + (each?.memberBytes ?? 0), promisedBytes);
  return bytes === 0 ? 0 : bytes + 2 * groupId.length;
}

/**
 * Refuses what a member says when there is no room for it: COORDINATOR_NOT_AVAILABLE, after which
 * clients try again. Leaving and waking are never refused, though a generation that they complete
 * counts its members a second time.
 */
export function checkRoom(
  command: GroupCommand,
  { before, after }: { readonly before: CoordinatorState; readonly after: CoordinatorState },
  { memberBytes, settings }: PlanContext,
): Failure | null {
  const { kind, groupId } = command;
  if (kind !== "joinGroup" && kind !== "syncGroup" && kind !== "consumerHeartbeat") return null;
  if (kind === "consumerHeartbeat" && command.memberEpoch < 0) return null;
  const addedBytes = memberBytesOf(after, groupId) - memberBytesOf(before, groupId);
  if (addedBytes <= 0) return null;
  const share = isMember(before, command) ? 1 : newcomersShareMax;
  const bytesMax = Math.floor(settings.memberBytesMax * share);
  if (memberBytes + addedBytes <= bytesMax) return null;
  return failure(
    "COORDINATOR_NOT_AVAILABLE",
    `group members take ${memberBytes} of ${bytesMax} bytes on this broker, and this one needs ` +
      `${addedBytes} more: try again later, or raise sordini.group.members.max.bytes`,
  );
}
