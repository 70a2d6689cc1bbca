import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaner-leaves-offset-gaps",
  what: "The cleaner leaves gaps, within which a flipped bit can move a batch unnoticed.",
  focus: {
    shape: { durability: "fsync", cleanerBackoffMs: 300, segmentBytes: 300 },
    faults: ["scattered rot"],
    intervalMs: 300,
  },
  breaks: ["I77"],
  edits: [
    {
      file: "packages/storage/src/cleaning/segment-writer.ts",
      fragment: "if (offset > this.nextOffset)",
      replacement: "if (false)",
    },
  ],
} satisfies Mutant;
