import type { Mutant } from "../mutant.ts";

export default {
  name: "move-deletes-without-comparison",
  what: "A removed replica assumes that a leader from outside the ISR has all of its records.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/log-remover.ts",
      fragment: "await otherReplicas.compare(leader, found, losses)",
      replacement: "{ at: found.logEnd, provenEnd: found.logEnd }",
    },
  ],
} satisfies Mutant;
