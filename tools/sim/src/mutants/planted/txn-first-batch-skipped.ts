import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-first-batch-skipped",
  what: "A replica that catches up or restarts skips the batches that open older transactions.",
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
      brokers: 1,
    },
    faults: ["kill"],
    intervalMs: 1_000,
  },
  breaks: ["I31", "I38"],
  edits: [
    {
      file: "packages/broker/src/replicas/producer-batches.ts",
      fragment: "producer.isInTransaction || (attributes & transactionalBit) === 0",
      replacement: "true",
    },
  ],
} satisfies Mutant;
