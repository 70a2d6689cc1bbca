import type { Mutant } from "../mutant.ts";
import { fastMachines, quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-truncation-keeps-pending-syncs",
  what: "A sync in flight during a truncation counts for the replacement entries.",
  breaks: ["I8", "B9"],
  focus: {
    ...quorumFocus(["controller cut off", "disk stall"], { ...fastMachines }),
    intervalMs: 100,
  },
  edits: [
    {
      file: "packages/raft/src/step-context.ts",
      fragment: "disk.truncateTo(from - 1);",
      replacement: "",
    },
  ],
} satisfies Mutant;
