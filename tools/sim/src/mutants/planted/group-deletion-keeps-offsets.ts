import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-deletion-keeps-offsets",
  what: "DeleteGroups removes the group, but not its offsets.",
  breaks: ["I41"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/admin/delete-group.ts",
      fragment: "deleteOffsets(draft, latestOffsetsOf(image, groupId))",
      replacement: "deleteOffsets(draft, [])",
    },
  ],
} satisfies Mutant;
