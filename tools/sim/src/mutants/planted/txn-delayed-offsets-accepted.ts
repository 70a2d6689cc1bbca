import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-delayed-offsets-accepted",
  what:
    "A delayed copy of a version 1 TxnOffsetCommit replaces the offsets of the next " +
    "transaction.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 1,
      hasSdkWriter: false,
      copier: "kafka",
      brokers: 1,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I34", "I36"],
  edits: [
    {
      file: "packages/broker/src/groups/offset-connections.ts",
      fragment: "!this.#producers.isSuspect(transaction, caller)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
