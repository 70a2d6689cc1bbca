import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-goes-below-the-mark",
  what: "The surplus goes when health only warns of it.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/surplus-rule.ts",
      fragment: "excessBytes = bytesAbove(disk, usedFractionMax)",
      replacement: "excessBytes = bytesAbove(disk, warningUsedFraction)",
    },
  ],
} satisfies Mutant;
