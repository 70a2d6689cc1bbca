import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-generation-used-twice",
  what: "A new generation gets the same number as the previous one.",
  breaks: ["I40"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/classic/rebalance.ts",
      fragment: "const generation = draft.lastGeneration + 1;",
      replacement: "const generation = Math.max(1, draft.lastGeneration);",
    },
  ],
} satisfies Mutant;
