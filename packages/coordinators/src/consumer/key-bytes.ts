import { type Failure, failure, quoted, utf8Encode } from "@sordini/base";
import type { Draft } from "../draft.ts";
import { memberKeysBytesMax } from "../limits.ts";
import type { ConsumerGroup } from "./group.ts";

type Members = ConsumerGroup["members"] | undefined;

/** Of a record, beside the ids in its key. */
const recordBytes = 16;

/**
 * Refuses newcomers while there is still room to take all members back in one batch: a group whose
 * wake does not fit one would keep them for ever.
 */
export function checkKeyBytes({ groupId, consumerGroup }: Draft, before: Members): Failure | null {
  const members = consumerGroup?.members;
  if (members === before) return null;
  const bytes = keyBytesOf(groupId, members);
  if (bytes <= memberKeysBytesMax || bytes <= keyBytesOf(groupId, before)) return null;
  return failure(
    "GROUP_MAX_SIZE_REACHED",
    `the ids of the members of group ${quoted(groupId)}, each with the group's, would take ` +
      `${bytes} bytes, and ${memberKeysBytesMax} may be: use shorter ones, or fewer members`,
  );
}

function keyBytesOf(groupId: string, members: Members): number {
  const memberIds = members?.keys() ?? [];
  const repeated = recordBytes + utf8Encode(groupId).length;
  return memberIds.length * repeated + utf8Encode(memberIds.join("")).length;
}
