import type { Mutant } from "../mutant.ts";

export default {
  name: "log-start-forgotten",
  what: "Recovery forgets that a log start had risen since the checkpoint.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/storage/src/recovery/recovery-plan.ts",
      fragment: "draft.logStart = Math.max(draft.logStart, entry.offset);",
      replacement: "draft.logStart += 0;",
    },
  ],
} satisfies Mutant;
