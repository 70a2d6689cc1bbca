import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-sdk-reports-refusal-as-commit",
  what: "The SDK reports a commit as successful although the coordinator has refused it.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 1,
      hasSdkWriter: true,
      copier: "none",
      brokers: 1,
      transactionTimeoutMs: 500,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I32"],
  edits: [
    {
      file: "packages/client/src/transactions/transaction.ts",
      fragment: 'ending === null || ending.outcome === "commit"',
      replacement: "ending === null || ending.outcome !== null",
    },
  ],
} satisfies Mutant;
