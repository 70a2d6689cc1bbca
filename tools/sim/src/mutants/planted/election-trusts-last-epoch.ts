import type { Mutant } from "../mutant.ts";

export default {
  name: "election-trusts-last-epoch",
  what: "An election takes the last epoch of a rolled-back log for a complete one.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/metadata/src/plan/log-elections.ts",
      fragment: "from < to ? { from, to } : undefined",
      replacement: "{ from, to: to + 1 }",
    },
  ],
} satisfies Mutant;
