import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "retention-keeps-too-little",
  what: "Retention by size deletes one segment too many and keeps less than retention.bytes.",
  breaks: ["I43"],
  focus: logFocus(["reset"], {
    retention: { retentionMs: -1, retentionBytes: 1_000 },
    segmentBytes: 300,
  }),
  edits: [
    {
      file: "packages/storage/src/log/retention.ts",
      fragment: "rest - segment.sizeBytes >= retentionBytes",
      replacement: "rest > retentionBytes",
    },
  ],
} satisfies Mutant;
