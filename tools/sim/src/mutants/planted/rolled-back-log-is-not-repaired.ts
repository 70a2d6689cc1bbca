import type { Mutant } from "../mutant.ts";

export default {
  name: "rolled-back-log-is-not-repaired",
  what: "A rolled-back replica serves deleted values while the settings forbid compaction.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      minInsync: 2,
      thinkMs: 20,
      cleanerBackoffMs: 20,
      tombstoneMs: 300,
      partitions: 1,
      producers: 1,
      readers: 1,
    },
    faults: ["logs rolled back"],
    intervalMs: 700,
  },
  breaks: ["I44"],
  edits: [
    {
      file: "packages/broker/src/replicas/partition.ts",
      fragment: "log.logStart) < this.cleanedByAll",
      replacement: "log.logStart) < 0",
    },
  ],
} satisfies Mutant;
