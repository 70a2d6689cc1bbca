import type { Mutant } from "../mutant.ts";

export default {
  name: "retention-above-high-watermark",
  what: "Retention also deletes uncommitted records.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/storage/src/log/log-retention.ts",
      fragment: "end: Math.min(highWatermark, writtenEnd),",
      replacement: "end: writtenEnd,",
    },
  ],
} satisfies Mutant;
