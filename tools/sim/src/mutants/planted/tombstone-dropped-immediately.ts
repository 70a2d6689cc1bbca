import type { Mutant } from "../mutant.ts";

export default {
  name: "tombstone-dropped-immediately",
  what: "A tombstone goes when a cleaner meets it, before anybody has read it.",
  breaks: ["I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/retained-records.ts",
      fragment: "isReleased && horizonMs !== null && rules.nowMs >= horizonMs",
      replacement: "true",
    },
  ],
} satisfies Mutant;
