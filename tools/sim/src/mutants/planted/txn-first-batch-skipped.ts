import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-first-batch-skipped",
  what: "A replica that catches up or restarts skips the batches that open older transactions.",
  breaks: ["I28", "I38"],
  edits: [
    {
      file: "packages/broker/src/replicas/producer-batches.ts",
      fragment: "producer.isInTransaction || (attributes & transactionalBit) === 0",
      replacement: "true",
    },
  ],
} satisfies Mutant;
