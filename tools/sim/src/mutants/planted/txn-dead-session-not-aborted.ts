import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-dead-session-not-aborted",
  what: "The transaction of a dead SDK producer stays open until its timeout.",
  breaks: ["L6"],
  edits: [
    {
      file: "packages/coordinators/src/transactions/abort-transaction.ts",
      fragment: "return metadata.hasSession ?",
      replacement: "return false ?",
    },
  ],
} satisfies Mutant;
