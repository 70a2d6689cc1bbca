import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-rebalance-does-not-wait",
  what: "A rebalance completes with the first member to rejoin, while the others still consume.",
  breaks: ["I39"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/classic/rebalance.ts",
      fragment: "(round.waiting.size === members.size && pendingIds.size === 0)",
      replacement: "round.waiting.size > 0",
    },
  ],
} satisfies Mutant;
