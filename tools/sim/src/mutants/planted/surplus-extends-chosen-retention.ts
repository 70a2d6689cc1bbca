import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-extends-chosen-retention",
  what: "A retention that the topic has set gets a surplus too.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/metadata/src/topic-configs.ts",
      fragment: '!isTopicConfigSet(image, { topic, key: "retention.ms" }, defaults)',
      replacement: "true",
    },
  ],
} satisfies Mutant;
