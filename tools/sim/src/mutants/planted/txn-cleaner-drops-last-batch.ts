import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-cleaner-drops-last-batch",
  what: "The cleaner removes the last batches of a producer if they were aborted.",
  breaks: ["I28", "I44"],
  focus: {
    ...transactionFocus(["reset"], { cleanerBackoffMs: 20, segmentBytes: 1_000, segmentMs: 200 }),
    intervalMs: 2000,
  },
  edits: [
    {
      file: "packages/storage/src/cleaning/batch-cleaner.ts",
      fragment: "if (this.#isAborted(header)) return this.#removeAllRecords(found);",
      replacement: 'if (this.#isAborted(header)) return "dropped";',
    },
  ],
} satisfies Mutant;
