import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-cleaner-passes-last-stable",
  what:
    "The cleaner works up to the high watermark, and takes an open transaction for a " +
    "committed one.",
  breaks: ["I31", "I44"],
  focus: transactionFocus(["reset"], { cleanerBackoffMs: 20, segmentBytes: 300 }),
  edits: [
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: "Math.min(cleanableEnd, retained.end)",
      replacement: "retained.end",
    },
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: "log.dirtyPart(lastStable)",
      replacement: "log.dirtyPart(log.logEnd)",
    },
  ],
} satisfies Mutant;
