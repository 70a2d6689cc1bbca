import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-cleaner-drops-markers",
  what: "The cleaner removes a marker at once, although an absent replica still needs it.",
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
      minInsync: 1,
      combined: false,
      replicaLagMs: 300,
    },
    faults: ["kill", "isolate"],
    intervalMs: 500,
  },
  breaks: ["I44", "B53"],
  edits: [
    {
      file: "packages/storage/src/cleaning/batch-cleaner.ts",
      fragment: "if (hasExpired(header, rules)) return this.#isNeeded",
      replacement: "if (true) return this.#isNeeded",
    },
  ],
} satisfies Mutant;
