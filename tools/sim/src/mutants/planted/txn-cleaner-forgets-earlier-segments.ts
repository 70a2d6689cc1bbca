import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-cleaner-forgets-earlier-segments",
  what: "The cleaner does not know that a transaction was aborted if it began in an earlier pass.",
  breaks: ["I31", "I44"],
  focus: transactionFocus(["reset"], {
    cleanerBackoffMs: 20,
    tombstoneMs: 100,
    segmentBytes: 300,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: "aborted?.transactionOf(header) !== undefined",
      replacement: "(aborted?.transactionOf(header)?.firstOffset ?? -1) >= part.from",
    },
  ],
} satisfies Mutant;
