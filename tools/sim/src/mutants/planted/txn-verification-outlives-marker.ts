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
      transactionTimeoutMs: 500,
      exhaustsEpochs: true,
    },
    faults: ["late messages"],
    intervalMs: 100,
  },
  breaks: ["I33", "B49"],
  edits: [
    {
      file: "packages/broker/src/replicas/verifications.ts",
      fragment: '<= endedEpoch) entry.outcome = "ended";',
      replacement: "<= endedEpoch) continue;",
    },
  ],
} satisfies Mutant;
