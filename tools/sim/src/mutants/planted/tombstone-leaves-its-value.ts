import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "tombstone-leaves-its-value",
  what: "The cleaner's offset map omits tombstones, so a value outlives its tombstone.",
  breaks: ["I44", "I20"],
  focus: cleanerFocus(["kill"]),
  edits: [
    {
      file: "packages/storage/src/cleaning/key-map.ts",
      fragment: "kinds[i] === recordKinds.keyless",
      replacement: "kinds[i] !== recordKinds.value",
    },
  ],
} satisfies Mutant;
