import type { Mutant } from "../mutant.ts";

export default {
  name: "tombstone-leaves-its-value",
  what: "A cleaner's map overlooks tombstones: when they go, the values are back.",
  breaks: ["I44", "I20"],
  edits: [
    {
      file: "packages/storage/src/cleaning/cleaning-pass.ts",
      fragment: "keys?.kinds[i] !== recordKinds.keyless;",
      replacement: "keys?.kinds[i] === recordKinds.value;",
    },
  ],
} satisfies Mutant;
