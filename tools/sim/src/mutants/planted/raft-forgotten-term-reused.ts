import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-forgotten-term-reused",
  what: "A rolled-back voter elects a leader in the term of the entries that it has forgotten.",
  focus: "disasters",
  breaks: ["I3", "I80"],
  edits: [
    {
      file: "packages/raft/src/restart.ts",
      fragment: "skippedTerms.min + randomBelow(random, skippedTerms.max - skippedTerms.min)",
      replacement: "0",
    },
  ],
} satisfies Mutant;
