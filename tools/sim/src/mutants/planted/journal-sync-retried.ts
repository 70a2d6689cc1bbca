import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, rareCheckpoints } from "../small-focus.ts";

export default {
  name: "journal-sync-retried",
  what: "A failed sync of the journal is retried, and the second result is trusted.",
  breaks: ["I26", "B37"],
  focus: logFocus(["disk error", "power loss"], {
    ...fastMachines,
    brokers: 1,
    combined: true,
    thinkMs: 20,
    storage: rareCheckpoints,
    segmentBytes: 1 << 20,
  }),
  edits: [
    {
      file: "packages/storage/src/journal/journal.ts",
      fragment: "await current.file.writeDurably([before, ...buffers, padding], start);",
      replacement:
        "await current.file.write([before, ...buffers, padding], start);\n" +
        "    await current.file.sync().catch(() => current.file.sync());",
    },
  ],
} satisfies Mutant;
