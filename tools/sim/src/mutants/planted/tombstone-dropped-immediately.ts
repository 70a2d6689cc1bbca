import type { Mutant } from "../mutant.ts";

export default {
  name: "tombstone-dropped-immediately",
  what: "The cleaner removes a tombstone on its first pass, before consumers can read it.",
  breaks: ["I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/retained-records.ts",
      fragment: "isReleased && horizonMs !== null && rules.nowMs >= horizonMs",
      replacement: "true",
    },
  ],
} satisfies Mutant;
