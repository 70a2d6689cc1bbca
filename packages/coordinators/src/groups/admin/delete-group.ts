import type { Failure } from "@sordini/base";
import type { Remaining } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { deleteGroupRecords } from "../tombstones.ts";
import { deleteOffsets } from "../offsets/delete-offsets.ts";
import { latestOffsetsOf } from "../offsets/offsets.ts";
import { noSuchGroup, notEmpty } from "../errors.ts";
import { emptyMembership } from "../live-group.ts";
import { stateOf } from "../state.ts";

/** Deletes a group that has no members, together with its committed and pending offsets. */
export function planDeleteGroup(draft: Draft): Remaining | Failure {
  const { groupId, image } = draft;
  if (stateOf(draft, groupId) === "Dead") return noSuchGroup(groupId);
  if (draft.hasMembers) return notEmpty(groupId);
  const remaining = deleteOffsets(draft, latestOffsetsOf(image, groupId));
  if (remaining === 0) {
    deleteGroupRecords(draft);
    // Pending member ids and the expiry check are dropped too, or the group would still be listed.
    draft.setLive(emptyMembership);
  }
  return { kind: "remaining", remaining };
}
