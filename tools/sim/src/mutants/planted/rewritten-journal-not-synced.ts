import type { Mutant } from "../mutant.ts";

export default {
  name: "rewritten-journal-not-synced",
  what: "Recovery does not sync the entries that it writes to the journal again.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/recovery/unsynced-tails.ts",
      fragment: "await file.sync();",
      replacement: "",
    },
  ],
} satisfies Mutant;
