import type { Mutant } from "../mutant.ts";

export default {
  name: "producers-lost-with-deleted-records",
  what: "The producers of deleted records are lost at the next start, so a retry is stored again.",
  focus: {
    shape: {
      idempotent: 2,
      deleters: 1,
      erratic: true,
      partitions: 1,
      thinkMs: 20,
      brokers: 1,
      controllers: 1,
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I27"],
  edits: [
    {
      file: "packages/broker/src/replicas/partition.ts",
      fragment: "await producers.snapshotCovering(start)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
