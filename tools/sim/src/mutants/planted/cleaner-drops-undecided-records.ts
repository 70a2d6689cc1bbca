import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "cleaner-drops-undecided-records",
  what: "The cleaner decides about a batch although the key map knows only some of its records.",
  breaks: ["I44", "I20"],
  focus: cleanerFocus(["kill"]),
  edits: [
    {
      file: "packages/storage/src/cleaning/key-map.ts",
      fragment: "known === header.recordCount ? count : null",
      replacement: "count",
    },
  ],
} satisfies Mutant;
