import type { Mutant } from "../mutant.ts";

export default {
  name: "recompressed-batch-exceeds-limit",
  what: "A batch that is packed anew may become larger than max.message.bytes.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/records/src/recompression.ts",
      fragment: "sizeBytes <= batchBytesMax",
      replacement: "sizeBytes !== batchBytesMax",
    },
  ],
} satisfies Mutant;
