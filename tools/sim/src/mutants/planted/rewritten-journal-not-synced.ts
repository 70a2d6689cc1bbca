import type { Mutant } from "../mutant.ts";

export default {
  name: "rewritten-journal-not-synced",
  what: "What recovery journals again counts as durable when it is written.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/recovery/unsynced-tails.ts",
      fragment: "await file.sync();",
      replacement: "",
    },
  ],
} satisfies Mutant;
