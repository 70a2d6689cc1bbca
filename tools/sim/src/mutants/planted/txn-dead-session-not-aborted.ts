import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-dead-session-not-aborted",
  what: "The transaction of a dead SDK producer stays open until its timeout.",
  breaks: ["L6"],
  focus: transactionFocus(["reset"], { hasSdkWriter: true, copier: "sdk" }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/abort-transaction.ts",
      fragment: "return metadata.hasSession ?",
      replacement: "return false ?",
    },
  ],
} satisfies Mutant;
