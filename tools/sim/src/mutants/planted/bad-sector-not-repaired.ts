import type { Mutant } from "../mutant.ts";

export default {
  name: "bad-sector-not-repaired",
  what: "A read that meets a bad sector fails, but starts no repair.",
  focus: { shape: { durability: "fsync" }, faults: ["bad sector"], intervalMs: 300 },
  breaks: ["I77", "L3", "L4"],
  edits: [
    {
      file: "packages/storage/src/log/segment.ts",
      fragment: "!isUnreadable(error)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
