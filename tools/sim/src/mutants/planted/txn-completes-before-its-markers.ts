import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-completes-before-its-markers",
  what: "The coordinator logs the completion without waiting for the markers.",
  // A marker must still be on its way when the coordinator dies or the next transaction begins.
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      minInsync: 1,
      producers: 1,
      readers: 1,
      thinkMs: 80,
      transactionalWriters: 2,
      copier: "none",
      delayedCallFraction: 0.15,
      controller: { disconnectGraceMs: 10 },
    },
    faults: ["kill", "reset"],
    intervalMs: 300,
  },
  breaks: ["I31", "B52"],
  edits: [
    {
      file: "packages/broker/src/transactions/transaction-shard.ts",
      fragment:
        "if (!(await markers.send({ transactionalId, marker, partitions, isCancelled }))) return;",
      replacement: "void markers.send({ transactionalId, marker, partitions, isCancelled });",
    },
  ],
} satisfies Mutant;
