import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-stale-epoch-accepted",
  what: "A commit is accepted with an epoch in which another member owned the partition.",
  breaks: ["I40"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/consumer/check-epoch.ts",
      fragment: " && assignmentEpoch <= generation;",
      replacement: ";",
    },
  ],
} satisfies Mutant;
