import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-stale-generation-accepted",
  what: "A coordinator accepts commits and heartbeats of any generation.",
  breaks: ["I40"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/classic/membership.ts",
      fragment: "if (generation === current) return null;",
      replacement: "if (generation <= current) return null;",
    },
  ],
} satisfies Mutant;
