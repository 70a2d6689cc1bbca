import type { Mutant } from "../mutant.ts";

export default {
  name: "deletion-above-high-watermark",
  what: "A leader deletes all that it has when it is asked to, committed or not.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/broker/src/replicas/delete-records.ts",
      fragment: "if (requested === highWatermarkSentinel) return highWatermark;",
      replacement: "if (requested === highWatermarkSentinel) return leader.logEnd;",
    },
  ],
} satisfies Mutant;
