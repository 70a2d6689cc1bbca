import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-index-eviction-forgotten",
  what: "After a restart, a replica assumes that all aborted transactions are in its snapshot.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 1,
      thinkMs: 20,
      transactionalWriters: 2,
      segmentBytes: 300,
    },
    faults: ["corrupt transaction indexes"],
    intervalMs: 1_000,
  },
  breaks: ["I31", "I38"],
  edits: [
    {
      file: "packages/broker/src/replicas/producer-replay.ts",
      fragment: "    evictedEnd,\n",
      replacement: "    evictedEnd: 0,\n",
    },
  ],
} satisfies Mutant;
