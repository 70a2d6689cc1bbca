import type { Mutant } from "../mutant.ts";
import { overloadFocus } from "../overload-focus.ts";

export default {
  name: "raft-hung-leader-stays",
  what: "The active controller does not resign although its disk hangs.",
  breaks: ["I76"],
  focus: overloadFocus,
  edits: [
    {
      file: "packages/raft/src/leader.ts",
      fragment: "return isMuchSlower(pendingMs, [overtaken.quorumMs]);",
      replacement: "return false;",
    },
  ],
} satisfies Mutant;
