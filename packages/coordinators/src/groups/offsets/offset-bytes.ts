import { type Failure, failure } from "@sordini/base";
import type { GroupCommand } from "../commands.ts";
import type { PlanContext } from "../draft.ts";
import { entryBytes } from "../footprint.ts";
import type { Image } from "../image.ts";
import type { Change } from "../offset-reservations.ts";

/** A protocol type up to this length never keeps a consumer from joining an existing group. */
const usualProtocolTypeLength = 32;

/**
 * Estimates the bytes that outlive a group's members: its offsets and its own record. It includes
 * what open transactions may add, because their markers cannot be rejected.
 */
export function offsetBytesOf(image: Image, groupId: string): number {
  const group = image.groups.get(groupId);
  if (group?.type === "share") {
    const { topics, partitions, pageBytes } = group;
    return (1 + topics.size + partitions.size) * entryBytes + pageBytes + 2 * groupId.length;
  }
  const entries = (image.offsets.get(groupId)?.size ?? 0) + (group === undefined ? 0 : 1);
  if (entries === 0 && !image.offsetBytes.has(groupId)) return 0;
  const length = groupId.length + (group?.type === "classic" ? group.protocolType.length : 0);
  return (image.offsetBytes.get(groupId) ?? 0) + entries * entryBytes + 2 * length;
}

/** Rejects new groups and offsets that exceed the principal's portion. Updates still succeed. */
export function checkOffsetMemory(
  command: GroupCommand,
  change: Change,
  { offsetPortion }: PlanContext,
): Failure | null {
  if (offsetPortion === undefined) return null;
  const { used, limit } = offsetPortion;
  const addedBytes = addedBytesOf(command, change);
  if (addedBytes <= 0 || used + addedBytes <= limit) return null;
  return failure(
    command.kind === "commitOffsets" ? "INVALID_COMMIT_OFFSET_SIZE" : "COORDINATOR_NOT_AVAILABLE",
    `Committed offsets use ${used} of ${limit} bytes in this principal's portion, and this ` +
      `request needs ${addedBytes} more. Delete unused groups, or raise ` +
      "sordini.group.offsets.max.bytes.",
  );
}

/**
 * The commands whose added memory is measured by comparing images. `writeShareState` is left out
 * and never refused, because a group frees its memory by finishing records.
 */
const measuredKinds: ReadonlySet<GroupCommand["kind"]> = new Set([
  "commitOffsets",
  "shareHeartbeat",
  "loadShareState",
  "alterShareOffsets",
]);

/** A join is estimated from the command, because a rebalance stores its result later. */
function addedBytesOf(command: GroupCommand, { before, after }: Change): number {
  const { kind, groupId } = command;
  const storedBytes = offsetBytesOf(before, groupId);
  if (measuredKinds.has(kind)) return offsetBytesOf(after, groupId) - storedBytes;
  if (kind !== "joinGroup" && kind !== "consumerHeartbeat") return 0;
  const bytes = storedBytes === 0 ? entryBytes + 2 * groupId.length : 0;
  if (kind === "consumerHeartbeat") return bytes;
  const group = before.groups.get(groupId);
  const storedLength = group?.type === "classic" ? group.protocolType.length : 0;
  const freeLength = Math.max(storedLength, usualProtocolTypeLength);
  return bytes + 2 * Math.max(0, command.protocolType.length - freeLength);
}
