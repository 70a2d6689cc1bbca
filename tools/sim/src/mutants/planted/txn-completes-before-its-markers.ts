import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-completes-before-its-markers",
  what: "The coordinator logs the completion without waiting for the markers.",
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
