import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-cleaner-forgets-remainder",
  what:
    "A pass that stops at a full key map forgets the aborted transactions in the rest of its " +
    "range.",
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
  breaks: ["I31", "I38"],
  edits: [
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: "this.#tombstones.onCleaned(log);",
      replacement:
        "producers.table.transactions.aborted.removeBelow(part.to); " +
        "await log.aborted.store({ from: 0, to: part.to }, []); " +
        "this.#tombstones.onCleaned(log);",
    },
    // No run has enough keys to fill a map of the smallest size that can be configured.
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: 'view.setting("log.cleaner.dedupe.buffer.size")',
      replacement: "140",
    },
  ],
} satisfies Mutant;
