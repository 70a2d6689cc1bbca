import type { Mutant } from "../mutant.ts";

export default {
  name: "recompressed-batch-exceeds-limit",
  what: "A recompressed batch may exceed max.message.bytes.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/records/src/recompression.ts",
      fragment: "sizeBytes <= batchBytesMax",
      replacement: "sizeBytes !== batchBytesMax",
    },
  ],
} satisfies Mutant;
