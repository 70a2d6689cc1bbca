import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-sdk-does-not-rewind",
  what: "An exactly-once run continues after an abort, and skips the records of that transaction.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 1,
      hasSdkWriter: false,
      copier: "sdk",
      brokers: 1,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I36"],
  edits: [
    {
      file: "packages/client/src/run/exactly-once.ts",
      fragment: "iteration.moveTo(ownership.assigned, Math.max(committedOffset, firstOffset));",
      replacement: "",
    },
  ],
} satisfies Mutant;
