import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-cleaner-maps-aborted-keys",
  what: "The keys of aborted records enter the key map, and displace the committed values.",
  breaks: ["I31", "I44"],
  focus: transactionFocus(["reset"], { cleanerBackoffMs: 20, segmentBytes: 300 }),
  edits: [
    {
      file: "packages/storage/src/cleaning/batch-cleaner.ts",
      fragment: " || this.#isAborted(header)) return true;",
      replacement: ") return true;",
    },
  ],
} satisfies Mutant;
