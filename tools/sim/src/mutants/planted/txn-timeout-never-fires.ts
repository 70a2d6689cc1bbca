import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-timeout-never-fires",
  what: "The coordinator never aborts a transaction that has exceeded its timeout.",
  breaks: ["I33", "L6"],
  edits: [
    {
      file: "packages/coordinators/src/transactions/state.ts",
      fragment: "periodMs = metadata.transactionTimeoutMs + timeoutGraceMs;",
      replacement: "periodMs = Number.POSITIVE_INFINITY;",
    },
  ],
} satisfies Mutant;
