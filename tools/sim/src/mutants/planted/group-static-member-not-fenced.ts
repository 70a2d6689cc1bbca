import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-static-member-not-fenced",
  what: "A static member is not fenced after another process has taken over its instance id.",
  breaks: ["I42", "B57"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/classic/membership.ts",
      fragment: ": fencedInstance(groupId, instanceId as string)",
      replacement: ": null",
    },
  ],
} satisfies Mutant;
