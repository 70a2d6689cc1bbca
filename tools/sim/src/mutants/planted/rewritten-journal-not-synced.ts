import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "rewritten-journal-not-synced",
  what: "Recovery does not sync the entries that it writes to the journal again.",
  breaks: ["I13", "I16"],
  focus: logFocus(["restart storm", "power loss", "disk error"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/recovery/unsynced-tails.ts",
      fragment: "await file.sync();",
      replacement: "",
    },
  ],
} satisfies Mutant;
