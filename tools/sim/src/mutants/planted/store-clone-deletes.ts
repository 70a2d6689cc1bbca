import type { Mutant } from "../mutant.ts";

export default {
  name: "store-clone-deletes",
  what: "A cluster expires backups in a store that it does not own.",
  profile: "restore",
  storeAccident: "clone",
  breaks: ["I103"],
  edits: [
    {
      file: "packages/object-storage/src/collect/expiry.ts",
      fragment: "if (!ownership.isResponsible) return;",
      replacement: "",
    },
    {
      file: "packages/object-storage/src/collect/expiry.ts",
      fragment: "clock.monotonicMs() >= readyAtMs",
      replacement: "true",
    },
    {
      file: "packages/object-storage/src/collect/expiry.ts",
      fragment: " && (await ownership.mayDelete())",
      replacement: "",
    },
  ],
} satisfies Mutant;
