import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-cleaner-drops-last-batch",
  what: "The cleaner removes the last batches of a producer if they were aborted.",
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
      cleanerBackoffMs: 20,
      tombstoneMs: 100,
      brokers: 1,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I28", "I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/batch-cleaner.ts",
      fragment: "if (this.#isAborted(header)) return this.#removeAllRecords(found);",
      replacement: 'if (this.#isAborted(header)) return "dropped";',
    },
  ],
} satisfies Mutant;
