import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-skips-tiered-topics",
  what: "The object store keeps no surplus.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/object-storage/src/tiering/tiering.ts",
      fragment: "log, surplusMs + delayMs)",
      replacement: "log, delayMs)",
    },
  ],
} satisfies Mutant;
