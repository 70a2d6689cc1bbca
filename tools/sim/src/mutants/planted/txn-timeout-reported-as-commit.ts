import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-timeout-reported-as-commit",
  what: "A commit that follows the abort after a timeout is treated as a retry, and succeeds.",
  breaks: ["I32", "B55"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/end-transaction.ts",
      fragment: "if (result === command.result) return producerReply(metadata);",
      replacement: "if (result !== null) return producerReply(metadata);",
    },
  ],
} satisfies Mutant;
