import type { Mutant } from "../mutant.ts";
import { fastMachines, quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-voters-not-rolled-back",
  what: "A voter change stays effective after its entry is truncated.",
  breaks: ["I10", "B13"],
  focus: {
    ...quorumFocus(["voters", "Raft leader crashes"], {
      ...fastMachines,
      controllers: 5,
      controller: { snapshotIntervalEntries: 10_000, snapshotIntervalBytes: 4 << 20 },
      network: { latencyMs: { min: 5, max: 12 } },
    }),
    intervalMs: 100,
  },
  edits: [
    {
      file: "packages/raft/src/voters.ts",
      fragment: "return new VoterHistory(this.entries.filter((entry) => entry.index < from));",
      replacement: "return this;",
    },
  ],
} satisfies Mutant;
