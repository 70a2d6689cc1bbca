import type { Mutant } from "../mutant.ts";

export default {
  name: "retention-above-high-watermark",
  what: "Retention takes what is written, whether it is committed or not.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/storage/src/log/log-retention.ts",
      fragment: "end: Math.min(highWatermark, writtenEnd),",
      replacement: "end: writtenEnd,",
    },
  ],
} satisfies Mutant;
