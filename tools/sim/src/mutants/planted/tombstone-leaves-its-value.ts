import type { Mutant } from "../mutant.ts";

export default {
  name: "tombstone-leaves-its-value",
  what: "The cleaner's offset map omits tombstones, so a value outlives its tombstone.",
  breaks: ["I44", "I20"],
  edits: [
    {
      file: "packages/storage/src/cleaning/cleaning-pass.ts",
      fragment: "keys?.kinds[i] !== recordKinds.keyless;",
      replacement: "keys?.kinds[i] === recordKinds.value;",
    },
  ],
} satisfies Mutant;
