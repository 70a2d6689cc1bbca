import type { Mutant } from "../mutant.ts";

export default {
  name: "election-trusts-last-epoch",
  what: "An election takes the last epoch of a rolled-back log for a complete one.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/metadata/src/plan/log-elections.ts",
      fragment: "Math.max(...reached)",
      replacement: "Math.max(...logs.map(({ epochs }) => epochs.at(-1)?.epoch ?? -1)) + 1",
    },
  ],
} satisfies Mutant;
