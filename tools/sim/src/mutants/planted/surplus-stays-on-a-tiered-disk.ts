import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-stays-on-a-tiered-disk",
  what: "A tiered topic keeps local copies of its surplus.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/metadata/src/topic-configs.ts",
      fragment: 'hasSurplus ? value("retention.ms") : -1',
      replacement: "-1",
    },
  ],
} satisfies Mutant;
