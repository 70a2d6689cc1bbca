import type { Failure } from "@sordini/base";
import type { Remaining } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { forgetGroup } from "../forget-group.ts";
import { forget } from "../offsets/forget-offsets.ts";
import { offsetsOf } from "../offsets/offsets.ts";
import { noSuchGroup, notEmpty } from "../refusals.ts";
import { emptyRoster } from "../roster.ts";
import { stateOf } from "../state.ts";

/** Forgets a group without members, and how far it has come. */
export function planDeleteGroup(draft: Draft): Remaining | Failure {
  const { groupId, image } = draft;
  if (stateOf(draft, groupId) === "Dead") return noSuchGroup(groupId);
  if (draft.hasMembers) return notEmpty(groupId);
  const remaining = forget(draft, offsetsOf(image, groupId));
  if (remaining === 0) {
    forgetGroup(draft);
    // Pending member ids and the expiry check go too, or the group would still be listed.
    draft.enroll(emptyRoster);
  }
  return { kind: "remaining", remaining };
}
