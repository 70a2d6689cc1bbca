import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "raft-voters-not-rolled-back",
  what: "A voter change stays effective after its entry is truncated.",
  breaks: ["I10", "B13"],
  focus: logFocus(["voters", "controller cut off"], {
    ...fastMachines,
    controllers: 5,
    brokers: 1,
    thinkMs: 300,
    controller: { snapshotIntervalEntries: 10_000, snapshotIntervalBytes: 4 << 20 },
  }),
  edits: [
    {
      file: "packages/raft/src/voters.ts",
      fragment: "return new VoterHistory(this.entries.filter((entry) => entry.index < from));",
      replacement: "return this;",
    },
  ],
} satisfies Mutant;
