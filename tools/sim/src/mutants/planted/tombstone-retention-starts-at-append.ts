import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "tombstone-retention-starts-at-append",
  what: "A tombstone's retention starts at its timestamp, while its value can still be read.",
  breaks: ["I44"],
  focus: cleanerFocus(["reset"], {
    brokers: 1,
    cleanerBackoffMs: 300,
    tombstoneMs: 300,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/storage/src/cleaning/retained-records.ts",
      fragment: "rules.nowMs + rules.deleteRetentionMs",
      replacement: "minTimestamp + rules.deleteRetentionMs",
    },
  ],
} satisfies Mutant;
