import { type Failure, failure } from "@sordini/base";
import type { GroupCommand } from "../commands.ts";
import type { PlanContext } from "../draft.ts";
import { entryBytes, footprintOfOffset } from "../footprint.ts";
import type { Image } from "../image.ts";

/** Estimates the bytes that outlive a group's members: its offsets and its own record. */
export function offsetBytesOf(image: Image, groupId: string): number {
  const group = image.groups.get(groupId);
  const entries = (image.offsets.get(groupId)?.size ?? 0) + (group === undefined ? 0 : 1);
  if (entries === 0) return 0;
  const length = groupId.length + (group?.type === "classic" ? group.protocolType.length : 0);
  return (image.offsetBytes.get(groupId) ?? 0) + entries * entryBytes + 2 * length;
}

/** Rejects new groups and offsets once the principal has used its share. Updates still succeed. */
export function checkOffsetMemory(
  command: GroupCommand,
  image: Image,
  { offsetShare }: PlanContext,
): Failure | null {
  if (offsetShare === undefined || offsetShare.used < offsetShare.limit) return null;
  if (!addsMemory(command, image)) return null;
  return failure(
    command.kind === "commitOffsets" ? "INVALID_COMMIT_OFFSET_SIZE" : "COORDINATOR_NOT_AVAILABLE",
    `Committed offsets use ${offsetShare.used} of ${offsetShare.limit} bytes in this principal's ` +
      "share. Delete unused groups, or raise sordini.group.offsets.max.bytes.",
  );
}

function addsMemory(command: GroupCommand, image: Image): boolean {
  const { kind, groupId } = command;
  if (kind === "joinGroup" || kind === "consumerHeartbeat")
    return offsetBytesOf(image, groupId) === 0;
  if (kind !== "commitOffsets") return false;
  return command.offsets.some((offset) => {
    const stored = image.offsets.get(groupId)?.get(offset.topic)?.get(offset.partition);
    return footprintOfOffset(offset) > footprintOfOffset(stored);
  });
}
