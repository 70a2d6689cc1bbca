import type { Mutant } from "../mutant.ts";

export default {
  name: "compression-type-ignored",
  what: "Batches are kept as they were sent, whatever the topic says.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/records/src/packing.ts",
      fragment: "packing !== undefined && packing.codec !== compression",
      replacement: "false",
    },
  ],
} satisfies Mutant;
