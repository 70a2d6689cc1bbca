import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-counts-on-held-jobs",
  what: "A broker waits for the deletion of jobs that their leader keeps.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/surplus-monitor.ts",
      fragment: "end <= accepted",
      replacement: "end <= accepted || accepted >= 0",
    },
  ],
} satisfies Mutant;
