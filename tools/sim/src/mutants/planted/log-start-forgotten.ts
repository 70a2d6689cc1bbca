import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "log-start-forgotten",
  what: "Recovery loses an advance of the log start offset since the last checkpoint.",
  breaks: ["I43"],
  focus: logFocus(["leader kills", "power loss"], { deleters: 1 }),
  edits: [
    {
      file: "packages/storage/src/recovery/recovery-plan.ts",
      fragment: "draft.logStart = Math.max(draft.logStart, entry.offset);",
      replacement: "draft.logStart += 0;",
    },
  ],
} satisfies Mutant;
