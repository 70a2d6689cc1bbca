import type { Mutant } from "../mutant.ts";

export default {
  name: "block-checksum-ignored",
  what: "Reads and the scrubber accept indexed blocks without comparing their checksum.",
  focus: { shape: { durability: "fsync" }, faults: ["scattered rot"], intervalMs: 300 },
  breaks: ["I77", "L3", "L4"],
  edits: [
    {
      file: "packages/storage/src/indexes/block-index.ts",
      fragment: "crc32c(bytes, from.crc) === to.crc",
      replacement: "true",
    },
  ],
} satisfies Mutant;
