import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-fetch-omits-earlier-abort",
  what: "A fetch does not list an aborted transaction that began before its first offset.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 1,
      thinkMs: 20,
      transactionalWriters: 2,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I31"],
  edits: [
    {
      file: "packages/replication/src/aborted-index.ts",
      fragment: "if (firstOffset >= to) continue;",
      replacement: "if (firstOffset >= to || firstOffset < from) continue;",
    },
    {
      file: "packages/storage/src/log/aborted-file.ts",
      fragment: "|| markerOffset < from",
      replacement: "|| firstOffset < from",
    },
  ],
} satisfies Mutant;
