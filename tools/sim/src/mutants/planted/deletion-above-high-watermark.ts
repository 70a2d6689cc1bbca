import type { Mutant } from "../mutant.ts";

export default {
  name: "deletion-above-high-watermark",
  what: "DeleteRecords also deletes uncommitted records.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/broker/src/replicas/delete-records.ts",
      fragment: "if (requested === highWatermarkSentinel) return highWatermark;",
      replacement: "if (requested === highWatermarkSentinel) return leader.logEnd;",
    },
  ],
} satisfies Mutant;
