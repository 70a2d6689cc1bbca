import type { Mutant } from "../mutant.ts";

export default {
  name: "retention-ends-at-seven-days",
  what: "The default retention keeps no surplus.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/maintenance/retention-manager.ts",
      fragment: "startWith(partition.config.surplusMs)",
      replacement: "startWith(0)",
    },
  ],
} satisfies Mutant;
