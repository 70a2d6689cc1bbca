import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-hands-over-before-revocation",
  what: "A partition is assigned to a new member before its owner has released it.",
  breaks: ["I39", "B57"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/consumer/reconcile.ts",
      fragment: "return owner === undefined || owner === memberId;",
      replacement: 'return owner !== "";',
    },
  ],
} satisfies Mutant;
