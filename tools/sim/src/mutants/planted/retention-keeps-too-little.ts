import type { Mutant } from "../mutant.ts";

export default {
  name: "retention-keeps-too-little",
  what:
    "Retention by size takes the segment that makes the log too large, " +
    "and not only what lies beyond.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/storage/src/log/retention.ts",
      fragment: "rest - segment.sizeBytes >= retentionBytes",
      replacement: "rest > retentionBytes",
    },
  ],
} satisfies Mutant;
