import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-sdk-abort-keeps-transaction",
  what: "In version 1, the SDK continues an aborted transaction instead of ending it.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 1,
      hasSdkWriter: true,
      looksLikeKafka3: true,
      copier: "none",
      brokers: 1,
      transactionTimeoutMs: 500,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I31", "I32"],
  edits: [
    {
      file: "packages/client/src/transactions/manager.ts",
      fragment: "this.#state.producer === producer",
      replacement:
        'this.#state.producer === producer && (this.version === 2 || result === "commit")',
    },
  ],
} satisfies Mutant;
