import type { Mutant } from "../mutant.ts";

export default {
  name: "cut-omits-decided",
  what: "A backup omits a committed transaction wherever its marker is still missing.",
  profile: "restore",
  storeAccident: "none",
  breaks: ["I101"],
  edits: [
    {
      file: "packages/object-storage/src/backup/capture.ts",
      fragment: "!committed.includes(producerId)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
