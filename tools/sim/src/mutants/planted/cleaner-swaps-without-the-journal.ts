import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "cleaner-swaps-without-the-journal",
  what: "A cleaned segment replaces its sources without a journal entry.",
  breaks: ["I13", "I44"],
  focus: cleanerFocus(["power loss"]),
  edits: [
    {
      file: "packages/storage/src/log/log-compactor.ts",
      fragment: 'commit({ kind: "cleaned", id, state }, () => {',
      replacement: "commit(null, () => {",
    },
  ],
} satisfies Mutant;
