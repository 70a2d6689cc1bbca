import type { Mutant } from "../mutant.ts";
import { logFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "isr-lost-proposal-dropped",
  what:
    "An ISR proposal whose response was lost counts as rejected, although it may still be " +
    "committed.",
  breaks: ["I19", "B35"],
  focus: {
    ...logFocus(["late messages", "reset"], {
      controller: { disconnectGraceMs: 10 },
      syncMs: slowSyncs,
      replicaLagMs: 300,
      minInsync: 1,
      partitions: 3,
    }),
    intervalMs: 40,
  },
  edits: [
    {
      file: "packages/replication/src/isr.ts",
      fragment: "if (!definiteErrors.has(outcome.error)) {",
      replacement: "if (outcome.proposal.isr.length === 0) {",
    },
  ],
} satisfies Mutant;
