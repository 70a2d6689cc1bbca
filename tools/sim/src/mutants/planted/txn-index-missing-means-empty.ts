import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-index-missing-means-empty",
  what: "A range without a transaction index file counts as having no aborted transaction.",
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
      file: "packages/storage/src/log/aborted-store.ts",
      fragment: "const file = stored ??",
      replacement: "if (stored === null) break; const file = stored ??",
    },
  ],
} satisfies Mutant;
