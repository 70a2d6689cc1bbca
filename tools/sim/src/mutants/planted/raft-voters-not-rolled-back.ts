import type { Mutant } from "../mutant.ts";
import { fastMachines, quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-voters-not-rolled-back",
  what: "A voter change stays effective after its entry is truncated.",
  breaks: ["I10", "B13"],
  focus: { ...quorumFocus(["voters", "controller cut off"], { ...fastMachines, spareControllers: 1 }), intervalMs: 40 },
  edits: [
    {
      file: "packages/raft/src/voters.ts",
      fragment: "return new VoterHistory(this.entries.filter((entry) => entry.index < from));",
      replacement: "return this;",
    },
  ],
} satisfies Mutant;
