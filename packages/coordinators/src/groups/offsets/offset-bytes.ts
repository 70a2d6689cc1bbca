import { type Failure, failure } from "@sordini/base";
import type { GroupCommand } from "../commands.ts";
import type { PlanContext } from "../draft.ts";
import { entryBytes, footprintOfOffset } from "../footprint.ts";
import type { Image } from "../image.ts";

/** A protocol type up to this length never keeps a consumer from joining an existing group. */
const usualProtocolTypeLength = 32;

/** Estimates the bytes that outlive a group's members: its offsets and its own record. */
export function offsetBytesOf(image: Image, groupId: string): number {
  const group = image.groups.get(groupId);
  const entries = (image.offsets.get(groupId)?.size ?? 0) + (group === undefined ? 0 : 1);
  if (entries === 0) return 0;
  const length = groupId.length + (group?.type === "classic" ? group.protocolType.length : 0);
  return (image.offsetBytes.get(groupId) ?? 0) + entries * entryBytes + 2 * length;
}

/** Rejects new groups and offsets that exceed the principal's share. Updates still succeed. */
export function checkOffsetMemory(
  command: GroupCommand,
  image: Image,
  { offsetShare }: PlanContext,
): Failure | null {
  if (offsetShare === undefined) return null;
  const { used, limit } = offsetShare;
  const addedBytes = addedBytesOf(command, image);
  if (addedBytes === 0 || used + addedBytes <= limit) return null;
  return failure(
    command.kind === "commitOffsets" ? "INVALID_COMMIT_OFFSET_SIZE" : "COORDINATOR_NOT_AVAILABLE",
    `Committed offsets use ${used} of ${limit} bytes in this principal's share, and this request ` +
      `needs ${addedBytes} more. Delete unused groups, or raise sordini.group.offsets.max.bytes.`,
  );
}

/** Estimates from the command, because a transaction or a rebalance stores its result later. */
function addedBytesOf(command: GroupCommand, image: Image): number {
  const { kind, groupId } = command;
  if (kind !== "commitOffsets" && kind !== "joinGroup" && kind !== "consumerHeartbeat") return 0;
  let bytes = offsetBytesOf(image, groupId) === 0 ? entryBytes + 2 * groupId.length : 0;
  if (kind === "consumerHeartbeat") return bytes;
  if (kind === "joinGroup") {
    const group = image.groups.get(groupId);
    const storedLength = group?.type === "classic" ? group.protocolType.length : 0;
    return (
      bytes +
      2 * Math.max(0, command.protocolType.length - Math.max(storedLength, usualProtocolTypeLength))
    );
  }
  const topics = image.offsets.get(groupId);
  const newTopics = new Set<string>();
  for (const offset of command.offsets) {
    const stored = topics?.get(offset.topic);
    if (stored === undefined) newTopics.add(offset.topic);
    bytes += Math.max(
      0,
      footprintOfOffset(offset) - footprintOfOffset(stored?.get(offset.partition)),
    );
  }
  return bytes + newTopics.size * entryBytes;
}
