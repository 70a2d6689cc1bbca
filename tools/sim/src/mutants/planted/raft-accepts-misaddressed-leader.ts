import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-accepts-misaddressed-leader",
  what: "What a leader sends is taken from anyone, also from who does not know whom it writes to.",
  breaks: ["I4", "B12"],
  edits: [
    {
      file: "packages/raft/src/envelope.ts",
      fragment: 'case "observe":',
      replacement: 'case "observe": case "append": case "snapshotChunk": case "timeoutNow":',
    },
  ],
} satisfies Mutant;
