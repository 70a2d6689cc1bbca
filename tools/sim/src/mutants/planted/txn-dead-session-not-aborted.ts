import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-dead-session-not-aborted",
  what: "The transaction of a dead SDK producer stays open until its timeout.",
  breaks: ["L6"],
  focus: transactionFocus(["reset"], {
    transactionalWriters: 1,
    hasSdkWriter: true,
    looksLikeKafka3: false,
    thinkMs: 20,
    network: { latencyMs: { min: 5, max: 12 } },
  }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/abort-transaction.ts",
      fragment: "return metadata.hasSession ?",
      replacement: "return false ?",
    },
  ],
} satisfies Mutant;
