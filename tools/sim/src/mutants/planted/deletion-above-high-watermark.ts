import type { Mutant } from "../mutant.ts";

export default {
  name: "deletion-above-high-watermark",
  what: "DeleteRecords also deletes uncommitted records.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      deleters: 1,
      partitions: 1,
      thinkMs: 20,
      replicaLagMs: 5_000,
    },
    faults: ["late messages"],
    intervalMs: 300,
  },
  breaks: ["I43"],
  edits: [
    {
      file: "packages/broker/src/replicas/delete-records.ts",
      fragment: "if (requested === highWatermarkSentinel) return highWatermark;",
      replacement: "if (requested === highWatermarkSentinel) return leader.logEnd;",
    },
    // The producer snapshot only covers committed records, which would also stop this bug.
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "snapshot.end < offset || ",
      replacement: "",
    },
  ],
} satisfies Mutant;
