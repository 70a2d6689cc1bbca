import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-cleaner-drops-last-batch",
  what: "The cleaner removes the last batches of a producer if they were aborted.",
  breaks: ["I28", "I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/cleaning-pass.ts",
      fragment: "if (this.#isAborted(header)) return this.#removeAllRecords(found);",
      replacement: "if (this.#isAborted(header)) return null;",
    },
  ],
} satisfies Mutant;
