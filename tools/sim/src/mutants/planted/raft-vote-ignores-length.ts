import type { Mutant } from "../mutant.ts";
import { fastMachines, quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-vote-ignores-length",
  what: "A voter only compares last terms, so a shorter log of the same term can win.",
  breaks: ["I4"],
  focus: {
    ...quorumFocus(["kill", "one-way cut", "late messages"], { ...fastMachines, raftLoss: 0.1 }),
    intervalMs: 40,
  },
  edits: [
    {
      file: "packages/raft/src/log-view.ts",
      fragment: "(other.term === term && other.index >= index)",
      replacement: "other.term === term",
    },
  ],
} satisfies Mutant;
