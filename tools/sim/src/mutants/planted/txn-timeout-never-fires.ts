import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-timeout-never-fires",
  what: "The coordinator never aborts a transaction that has exceeded its timeout.",
  breaks: ["I33", "L6"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/state.ts",
      fragment: "periodMs = metadata.transactionTimeoutMs + timeoutGraceMs;",
      replacement: "periodMs = Number.POSITIVE_INFINITY;",
    },
  ],
} satisfies Mutant;
