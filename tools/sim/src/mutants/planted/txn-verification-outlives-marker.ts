import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-verification-outlives-marker",
  what:
    "A batch is appended although the marker of its transaction arrived during the " +
    "verification.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 2,
      hasSdkWriter: false,
      copier: "none",
      delayedCallFraction: 0.15,
      replicationFactor: 1,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I33", "B49"],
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
