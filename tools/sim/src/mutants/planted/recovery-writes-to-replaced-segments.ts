import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "recovery-writes-to-replaced-segments",
  what: "Recovery replays journal entries for segments that the cleaner has replaced.",
  breaks: ["I13", "I44"],
  focus: cleanerFocus(["power loss"]),
  edits: [
    {
      file: "packages/storage/src/recovery/recovery-plan.ts",
      fragment: "draft.appends = draft.appends.filter(({ entry }) => entry.segmentBase >= end);",
      replacement: "",
    },
  ],
} satisfies Mutant;
