import { type Failure, failure, quoted, utf8Encode } from "@sordini/base";
import type { Draft } from "../draft.ts";
import { memberKeysBytesMax } from "../limits.ts";
import type { ConsumerGroup } from "./group.ts";

type Members = ConsumerGroup["members"] | undefined;

/** The size of a tombstone, excluding the ids in its key. */
const recordBytes = 16;

/**
 * Rejects new members once the tombstones of all members would no longer fit in one batch.
 * Otherwise the members could never be removed when their sessions expire together.
 */
export function checkKeyBytes({ groupId, consumerGroup }: Draft, before: Members): Failure | null {
  const members = consumerGroup?.members;
  if (members === before) return null;
  const bytes = keyBytesOf(groupId, members);
  if (bytes <= memberKeysBytesMax || bytes <= keyBytesOf(groupId, before)) return null;
  return failure(
    "GROUP_MAX_SIZE_REACHED",
    `The member and group ids of group ${quoted(groupId)} would take ${bytes} bytes; the limit ` +
      `is ${memberKeysBytesMax}. Use shorter ids or fewer members.`,
  );
}

function keyBytesOf(groupId: string, members: Members): number {
  const memberIds = members?.keys() ?? [];
  const repeated = recordBytes + utf8Encode(groupId).length;
  return memberIds.length * repeated + utf8Encode(memberIds.join("")).length;
}
