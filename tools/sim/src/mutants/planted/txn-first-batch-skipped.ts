import type { Mutant } from "../mutant.ts";
import { rareCheckpoints, transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-first-batch-skipped",
  what: "A replica that catches up or restarts skips the batches that open older transactions.",
  breaks: ["I31", "I38"],
  focus: transactionFocus(["kill"], {
    segmentBytes: 1 << 20,
    storage: rareCheckpoints,
    combined: true,
    segmentMs: 2_000,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-batches.ts",
      fragment: "producer.isInTransaction || (attributes & transactionalBit) === 0",
      replacement: "true",
    },
  ],
} satisfies Mutant;
