import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "txn-verification-outlives-marker",
  what:
    "A batch is appended although the marker of its transaction arrived during the " +
    "verification.",
  breaks: ["I33", "B49"],
  // A version 1 producer must abort while the result of a verification is delayed. Every other
  // abort marker has a new epoch, which fences the batch.
  focus: {
    ...featureFocus(["reset"], {
      brokers: 3,
      replicationFactor: 1,
      producers: 0,
      readers: 0,
      thinkMs: 20,
      transactionalWriters: 2,
      hasSdkWriter: false,
      copier: "none",
      transactionTimeoutMs: 500,
      delayedCallFraction: 0.15,
      abandonedSendFraction: 0.3,
    }),
    intervalMs: 2000,
  },
  edits: [
    {
      file: "packages/broker/src/replicas/verifications.ts",
      fragment: '<= endedEpoch) entry.outcome = "ended";',
      replacement: "<= endedEpoch) continue;",
    },
    // The next transaction would otherwise be refused, and its abort marker would end the batch.
    {
      file: "packages/broker/src/produce/transaction-rules.ts",
      fragment: "continuesTransaction(batch, producers) ? null : earlierStillOpen(batch);",
      replacement: "null;",
    },
  ],
} satisfies Mutant;
