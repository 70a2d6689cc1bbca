import type { Mutant } from "../mutant.ts";

export default {
  name: "store-tiering-deletes-unchecked",
  what: "Tiering deletes local records without checking that the store still has them.",
  profile: "restore",
  storeAccident: "lost objects",
  breaks: ["L21"],
  edits: [
    {
      file: "packages/object-storage/src/tiering/tiering.ts",
      fragment: "await verifyRange(target, pointer.manifest, { from, to })",
      replacement: "{ end: to }",
    },
  ],
} satisfies Mutant;
