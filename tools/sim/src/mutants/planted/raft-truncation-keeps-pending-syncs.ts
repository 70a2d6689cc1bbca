import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-truncation-keeps-pending-syncs",
  what: "A sync in flight during a truncation counts for the replacement entries.",
  focus: {
    shape: {
      controllers: 5,
      brokers: 1,
      thinkMs: 300,
      syncMs: { min: 2, max: 40, spike: 400, spikeProbability: 0.1 },
    },
    faults: ["Raft leader crashes", "controller cut off", "disk stall", "administration"],
    intervalMs: 100,
  },
  breaks: ["I8", "B9"],
  edits: [
    {
      file: "packages/raft/src/step-context.ts",
      fragment: "disk.truncateTo(from - 1);",
      replacement: "",
    },
  ],
} satisfies Mutant;
