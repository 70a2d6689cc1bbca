import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-slots-not-alternated",
  what: "Both copies of the vote record share one file, which a crash can tear.",
  focus: {
    shape: { controllers: 1, spareControllers: 0, brokers: 1, combined: false },
    faults: ["disk error", "administration"],
    intervalMs: 40,
  },
  breaks: ["I13"],
  edits: [
    {
      file: "packages/controller/src/raft-store/slots.ts",
      fragment: "slotNames[state.generation % 2]",
      replacement: "slotNames[0]",
    },
  ],
} satisfies Mutant;
