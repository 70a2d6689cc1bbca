import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-cleaner-forgets-earlier-segments",
  what: "The cleaner does not know that a transaction was aborted if it began in an earlier pass.",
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
      segmentBytes: 300,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I31", "I44"],
  edits: [
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: "aborted?.transactionOf(header) !== undefined",
      replacement: "(aborted?.transactionOf(header)?.firstOffset ?? -1) >= part.from",
    },
  ],
} satisfies Mutant;
