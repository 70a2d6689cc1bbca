import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaned-segment-not-synced",
  what: "The journal refers to a cleaned segment before the segment is synced.",
  focus: {
    shape: { cleanerBackoffMs: 20, segmentBytes: 300 },
    faults: ["power loss"],
    intervalMs: 300,
  },
  breaks: ["I13", "I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/segment-writer.ts",
      fragment: "await this.#file.sync();",
      replacement: "await Promise.resolve();",
    },
  ],
} satisfies Mutant;
