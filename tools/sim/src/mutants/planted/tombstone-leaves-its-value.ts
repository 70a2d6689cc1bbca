import type { Mutant } from "../mutant.ts";

export default {
  name: "tombstone-leaves-its-value",
  what: "The cleaner's offset map omits tombstones, so a value outlives its tombstone.",
  breaks: ["I44", "I20"],
  edits: [
    {
      file: "packages/storage/src/cleaning/key-map.ts",
      fragment: "kinds[i] === recordKinds.keyless",
      replacement: "kinds[i] !== recordKinds.value",
    },
  ],
} satisfies Mutant;
