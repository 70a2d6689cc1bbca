import type { Mutant } from "../mutant.ts";

export default {
  name: "scrubber-ignores-epochs",
  what: "The scrubber does not compare a batch's leader epoch with the epoch history.",
  focus: { shape: { durability: "fsync" }, faults: ["scattered rot"], intervalMs: 300 },
  breaks: ["I77", "L3", "L4"],
  edits: [
    {
      file: "packages/storage/src/log/segment-scan.ts",
      fragment: "nextOffset <= logStart ||",
      replacement: "true ||",
    },
    // The checksum of the batch's block would reveal the wrong epoch too.
    {
      file: "packages/storage/src/log/block-scan.ts",
      fragment: "crcs.includes(to.crc)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
