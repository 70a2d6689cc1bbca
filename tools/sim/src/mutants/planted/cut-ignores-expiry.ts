import type { Mutant } from "../mutant.ts";

export default {
  name: "cut-ignores-expiry",
  what: "A backup uses a cut whose hold has expired.",
  profile: "restore",
  storeAccident: "none",
  breaks: ["I101"],
  edits: [
    {
      file: "packages/object-storage/src/backup/local-cuts.ts",
      fragment: " || !cut.hold.isActive",
      replacement: "",
    },
  ],
} satisfies Mutant;
