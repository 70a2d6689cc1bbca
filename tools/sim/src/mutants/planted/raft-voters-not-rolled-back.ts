import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-voters-not-rolled-back",
  what: "A voter change stays effective after its entry is truncated.",
  focus: {
    shape: { controllers: 3, spareControllers: 2, brokers: 1, combined: false },
    faults: ["voters", "controller cut off", "Raft leader crashes"],
    intervalMs: 40,
  },
  breaks: ["I10", "B13"],
  edits: [
    {
      file: "packages/raft/src/voters.ts",
      fragment: "return new VoterHistory(this.entries.filter((entry) => entry.index < from));",
      replacement: "return this;",
    },
  ],
} satisfies Mutant;
