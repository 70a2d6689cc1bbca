import type { Mutant } from "../mutant.ts";

export default {
  name: "cut-includes-undecided",
  what: "A backup has the records of transactions that were undecided at its cut.",
  profile: "restore",
  storeAccident: "none",
  breaks: ["I101"],
  edits: [
    {
      file: "packages/object-storage/src/backup/capture.ts",
      fragment: "!committed.includes(producerId)",
      replacement: "false",
    },
  ],
} satisfies Mutant;
