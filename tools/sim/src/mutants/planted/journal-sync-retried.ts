import type { Mutant } from "../mutant.ts";

export default {
  name: "journal-sync-retried",
  what: "A failed sync of the journal is retried, and the second result is trusted.",
  focus: {
    shape: { controllers: 1, combined: false, producers: 3, thinkMs: 20 },
    faults: ["disk error"],
    intervalMs: 100,
  },
  breaks: ["I26", "B37"],
  edits: [
    {
      file: "packages/storage/src/journal/journal.ts",
      fragment: "current.lastGroup = number;\n    await file.sync();",
      replacement: "current.lastGroup = number;\n    await file.sync().catch(() => file.sync());",
    },
  ],
} satisfies Mutant;
