import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-non-member-commits",
  what: "A non-member commits an offset to a group that has members.",
  breaks: ["I40"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/commit-offsets.ts",
      fragment: "generation < 0 && !draft.hasMembers",
      replacement: "generation < 0",
    },
  ],
} satisfies Mutant;
