import type { Mutant } from "../mutant.ts";

export default {
  name: "rolled-back-log-keeps-deleted-key",
  what: "A follower whose disk was rolled back keeps a value whose tombstone is gone.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      minInsync: 2,
      thinkMs: 20,
      cleanerBackoffMs: 20,
      segmentBytes: 300,
      tombstoneMs: 0,
      producers: 1,
      readers: 1,
      partitions: 1,
    },
    faults: ["logs rolled back"],
    intervalMs: 700,
  },
  breaks: ["I44", "I20"],
  edits: [
    {
      file: "packages/broker/src/partition/managed-partition.ts",
      fragment: "if (isNewEpoch) this.mayBeRolledBack = log.logEnd > log.logStart;",
      replacement: "",
    },
  ],
} satisfies Mutant;
