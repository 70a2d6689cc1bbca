import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-sdk-reports-refusal-as-commit",
  what: "The SDK reports a commit as successful although the coordinator has refused it.",
  breaks: ["I32"],
  edits: [
    {
      file: "packages/client/src/transactions/transaction.ts",
      fragment: 'ending === null || ending.outcome === "commit"',
      replacement: "ending === null || ending.outcome !== null",
    },
  ],
} satisfies Mutant;
