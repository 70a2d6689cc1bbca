import type { Mutant } from "../mutant.ts";

export default {
  name: "tombstone-expires-before-offset-is-stored",
  what: "Tombstones expire before every replica has stored the offset that reveals a rollback.",
  focus: {
    shape: { cleanerBackoffMs: 20, thinkMs: 20, segmentBytes: 300 },
    faults: ["kill"],
    intervalMs: 700,
  },
  breaks: ["I44"],
  edits: [
    {
      file: "packages/replication/src/tombstone-bounds.ts",
      fragment: "Math.min(cleanedByAll, storedByAll)",
      replacement: "cleanedByAll",
    },
  ],
} satisfies Mutant;
