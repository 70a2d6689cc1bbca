import type { Mutant } from "../mutant.ts";
import { overloadFocus } from "../overload-focus.ts";

export default {
  name: "raft-late-votes-ignored",
  what: "A candidate ignores the votes that slow disks delay beyond its election timeout.",
  breaks: ["I76"],
  focus: overloadFocus,
  edits: [
    {
      file: "packages/raft/src/prospective.ts",
      fragment: "const candidacy = candidacyOf(state.role);",
      replacement: "const candidacy = null;",
    },
    {
      file: "packages/raft/src/candidate.ts",
      fragment: "if (syncMs < state.options.campaignStaggerMs) return;",
      replacement: "if (syncMs >= 0) return;",
    },
  ],
} satisfies Mutant;
