import type { Mutant } from "../mutant.ts";

export default {
  name: "isr-lost-proposal-dropped",
  what:
    "An ISR proposal whose response was lost counts as rejected, although it may still be " +
    "committed.",
  breaks: ["I19", "B35"],
  edits: [
    {
      file: "packages/replication/src/isr.ts",
      fragment: "if (!definiteErrors.has(outcome.error)) {",
      replacement: "if (outcome.proposal.isr.length === 0) {",
    },
  ],
} satisfies Mutant;
