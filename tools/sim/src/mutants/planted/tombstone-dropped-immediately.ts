import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "tombstone-dropped-immediately",
  what: "The cleaner removes a tombstone on its first pass, before consumers can read it.",
  breaks: ["I44"],
  focus: cleanerFocus(["kill"]),
  edits: [
    {
      file: "packages/storage/src/cleaning/retained-records.ts",
      fragment: "const isExpired = hasExpired(header, rules);",
      replacement: "const isExpired = true;",
    },
  ],
} satisfies Mutant;
