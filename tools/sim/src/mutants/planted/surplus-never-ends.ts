import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-never-ends",
  what: "The surplus stays for a year.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/metadata/src/topic-configs.ts",
      fragment: "defaultSurplusMs = 30 *",
      replacement: "defaultSurplusMs = 365 *",
    },
  ],
} satisfies Mutant;
