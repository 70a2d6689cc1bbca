import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-takes-unfinished-jobs",
  what: "A tight disk ends the delay of unfinished jobs.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/maintenance/retention-manager.ts",
      fragment: "heldLogStart(holds, (delayMs)",
      replacement: "heldLogStart(surplusMs > 0 ? holds : [], (delayMs)",
    },
  ],
} satisfies Mutant;
