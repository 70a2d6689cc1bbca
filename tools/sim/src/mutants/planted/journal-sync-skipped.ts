import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "journal-sync-skipped",
  what: "A journal group counts as durable as soon as it is written.",
  breaks: ["I16"],
  focus: logFocus(["power loss", "blackout"], { segmentBytes: 1_000, thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/journal/journal.ts",
      fragment: "await current.file.writeDurably(",
      replacement: "await current.file.write(",
    },
  ],
} satisfies Mutant;
